package api

import "context"

type textLanguageJSON struct {
	Language *string `json:"language"`
}

// setTextLanguage handles PUT /api/language.
func setTextLanguage(ctx context.Context, q *request) error {
	var in textLanguageJSON
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Language == nil {
		return invalidField("language", `language must be a tag such as "ru", or "" for the language of the device`)
	}
	tag, err := q.view().SetTextLanguage(ctx, *in.Language)
	return q.respond(200, textLanguageJSON{&tag}, err)
}
