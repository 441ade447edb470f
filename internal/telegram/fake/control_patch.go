package fake

import "encoding/json"

// merge merges the JSON object patch into current and returns the result. In patch, null stands for
// the value from standard, also in nested objects. A field that the type T does not have is an
// error.
func merge[T any](current, standard T, patch []byte) (T, error) {
	b, err := json.Marshal(standard)
	if err != nil {
		return current, err
	}
	if b, err = replaceNulls(b, patch); err != nil {
		return current, err
	}
	// merged must not share a slice with current, because decoding the patch would overwrite it.
	var merged T
	if own, err := json.Marshal(current); err != nil {
		return current, err
	} else if err := json.Unmarshal(withoutNulled(own, b), &merged); err != nil {
		return current, err
	}
	if err := decodeObject(&merged, b); err != nil {
		return current, err
	}
	return merged, nil
}

// replaceNulls returns the JSON object patch with each null replaced by the value that standard has
// there.
func replaceNulls(standard, patch []byte) ([]byte, error) {
	var fields, defaults map[string]json.RawMessage
	if err := json.Unmarshal(patch, &fields); err != nil {
		return nil, invalid("the body must be a JSON object: %v", err)
	}
	if json.Unmarshal(standard, &defaults) != nil {
		return patch, nil // the setting has no fields, but patch is an object, so decoding patch will fail
	}
	for name, v := range fields {
		switch {
		case string(v) == "null":
			fields[name] = defaults[name]
		case v[0] == '{':
			inner, err := replaceNulls(defaults[name], v)
			if err != nil {
				return nil, err
			}
			fields[name] = inner
		}
	}
	return json.Marshal(fields)
}

// withoutNulled returns a JSON object without the fields that are null in patch. replaceNulls leaves a null where the
// standard value is an omitted zero, and decoding a null changes nothing.
func withoutNulled(object, patch []byte) []byte {
	var fields, changes map[string]json.RawMessage
	if json.Unmarshal(object, &fields) != nil || json.Unmarshal(patch, &changes) != nil {
		return object
	}
	for name, v := range fields {
		if string(changes[name]) == "null" {
			delete(fields, name)
		} else {
			fields[name] = withoutNulled(v, changes[name])
		}
	}
	object, _ = json.Marshal(fields) // all values are valid JSON
	return object
}
