package lookup

import (
	"bytes"
	"context"
	"encoding/base64"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
)

// The pictures in this file are data URLs, so that an app gets them with the node's answer and calls no provider.
// The answer comes without those that are late.

const (
	// maxSmallBytes limits the download of a logo or a small poster. They have about 10 KiB.
	maxSmallBytes = 128 << 10
	// A candidate's poster has at most so many pixels on its longer side, and so many bytes.
	previewSide, maxPreviewBytes = 216, 16 << 10
	// logoPath is that of the short logo on TMDB's page "Logos & Attribution".
	logoPath = "/assets/2/v4/logos/v2/blue_short-8e7b30f73a4020692ccca9c88bafe5dcb6f8a62a4c6bc55cd9ba82bb2cd95f6c.svg"
)

// logo returns TMDB's logo unchanged, or "". TMDB's terms ask the owner of a key to show it. It is a trademark, so
// it cannot be distributed under the licence of TelePlay.
func (s *Service) logo(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, s.timeout/4)
	defer cancel()
	svg, err := s.website.get(ctx, s.website.origins[0]+logoPath, "")
	if err != nil || len(svg) > maxSmallBytes || !bytes.HasSuffix(bytes.TrimSpace(svg), []byte("</svg>")) {
		return ""
	}
	return dataURL("image/svg+xml", svg)
}

// previews returns a small poster for each entry, or "".
func (s *Service) previews(ctx context.Context, entries []entry) []string {
	downloads, cancel := context.WithTimeout(ctx, s.timeout/4)
	defer cancel()
	var g errgroup.Group
	g.SetLimit(5)
	pictures := make([][]byte, len(entries))
	for i, e := range entries {
		g.Go(func() error {
			if data, _ := s.pictures.get(downloads, e.preview, ""); len(data) <= maxSmallBytes {
				pictures[i] = data
			}
			return nil
		})
	}
	_ = g.Wait() // a candidate is useful without its poster
	posters := make([]string, len(entries))
	for i, data := range pictures { // one at a time, because a small file can need much memory
		if jpeg, err := thumbnail.Scaled(ctx, data, previewSide, maxPreviewBytes); err == nil {
			posters[i] = dataURL("image/jpeg", jpeg)
		}
	}
	return posters
}

func dataURL(mediaType string, data []byte) string {
	return "data:" + mediaType + ";base64," + base64.StdEncoding.EncodeToString(data)
}
