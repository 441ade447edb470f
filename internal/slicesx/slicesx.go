// Package slicesx has the functions on slices that the standard library lacks.
package slicesx

// Map converts each item of a list. The result is never nil, so its JSON is never null.
func Map[T, U any](list []T, convert func(T) U) []U {
	out := make([]U, len(list))
	for i, item := range list {
		out[i] = convert(item)
	}
	return out
}

// Filter returns the items that match in a new list; nil = none. slices.DeleteFunc would change the list itself.
func Filter[T any](list []T, match func(T) bool) (found []T) {
	for _, item := range list {
		if match(item) {
			found = append(found, item)
		}
	}
	return found
}

// Count returns how many items match.
func Count[T any](list []T, match func(T) bool) (n int) {
	for _, item := range list {
		if match(item) {
			n++
		}
	}
	return n
}

// Find returns the first item that matches, or the zero value.
func Find[T any](list []T, match func(T) bool) (first T, found bool) {
	for _, item := range list {
		if match(item) {
			return item, true
		}
	}
	return first, false
}

// ByKey returns a map of the items. Of items with the same key, it has the last one.
func ByKey[T any, K comparable](list []T, key func(T) K) map[K]T {
	all := make(map[K]T, len(list))
	for _, item := range list {
		all[key(item)] = item
	}
	return all
}

// TrueFirst compares two conditions, for an order in which the items that meet the condition come first.
func TrueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}
