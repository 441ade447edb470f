package fake

import "net/http"

// withID returns an action that needs the id with this name in the request's path.
func withID(name string, f func(r *http.Request, id int64) (any, error)) action {
	return func(r *http.Request) (any, error) {
		id, err := pathID(r, name)
		if err != nil {
			return nil, err
		}
		return f(r, id)
	}
}

// withBody returns an action that needs only the request's body.
func withBody[Body, Response any](f func(Body) (Response, error)) action {
	return func(r *http.Request) (any, error) {
		body, err := decodeBody[Body](r)
		if err != nil {
			return nil, err
		}
		return f(body)
	}
}

// withPatch returns an action whose body is a JSON merge patch.
func withPatch[Response any](f func(patch []byte) (Response, error)) action {
	return func(r *http.Request) (any, error) {
		patch, err := readBody(r)
		if err != nil {
			return nil, err
		}
		return f(patch)
	}
}

// withIDAndPatch combines withID and withPatch.
func withIDAndPatch[Response any](name string, f func(id int64, patch []byte) (Response, error)) action {
	return withID(name, func(r *http.Request, id int64) (any, error) {
		return withPatch(func(patch []byte) (Response, error) { return f(id, patch) })(r)
	})
}

// withFilter returns an action whose body is a filter, and whose response says in one field how many matches f has handled.
func withFilter(field string, f func(filter) int) action {
	return withBody(func(which filter) (jsonObject, error) { return jsonObject{field: f(which)}, nil })
}
