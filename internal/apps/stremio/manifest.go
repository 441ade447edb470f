package stremio

import "context"

type manifest struct {
	ID          string    `json:"id"`
	Version     string    `json:"version"`
	Name        string    `json:"name"`
	Description string    `json:"description"`
	Logo        string    `json:"logo"`
	Resources   []string  `json:"resources"`
	Types       []string  `json:"types"`
	IDPrefixes  []string  `json:"idPrefixes"`
	Catalogs    []catalog `json:"catalogs"`
}

type catalog struct {
	Type  string  `json:"type"`
	ID    string  `json:"id"`
	Name  string  `json:"name"`
	Extra []extra `json:"extra"`
}

type extra struct {
	Name    string   `json:"name"`
	Options []string `json:"options,omitempty"`
}

// sendManifest describes the add-on. Stremio reads this when the add-on is installed, and stores it.
func sendManifest(ctx context.Context, q request) error {
	l, err := q.language(ctx)
	if err != nil {
		return err
	}
	m := manifest{
		ID: "app.teleplay", Version: "1.0.0", Name: "TelePlay", Description: l.T("The films and series of your library."),
		Logo: q.Origin() + "/icon-192.png", Resources: []string{"catalog", "meta", "stream"}, IDPrefixes: []string{"tt", "tp:"},
	}
	for _, t := range mediaTypes {
		genres, err := q.films.Genres(ctx, t.kind)
		if err != nil {
			return err
		}
		extras := []extra{{Name: "search"}, {Name: "genre", Options: genresThatFit(genres)}, {Name: "skip"}}
		m.Types, m.Catalogs = append(m.Types, t.name), append(m.Catalogs, catalog{t.name, t.catalog, m.Name, extras})
	}
	return q.respond(m)
}

// maxGenreBytes is the room for the genres of one catalog. Stremio's account takes no manifest over 8 KiB.
const maxGenreBytes = 3000

func genresThatFit(genres []string) []string {
	size := 0
	for i, genre := range genres {
		if size += len(genre) + len(`"",`); size > maxGenreBytes {
			return genres[:i]
		}
	}
	return genres
}
