package works

import "strings"

// SortTitle returns a title without its leading article. All APIs sort works by it, as Jellyfin, Plex and Kodi do.
func SortTitle(title string) string {
	for _, article := range []string{"the ", "a ", "an "} {
		if n := len(article); len(title) > n && strings.EqualFold(title[:n], article) {
			return title[n:]
		}
	}
	return title
}
