package fake

import "github.com/gotd/td/tg"

// prepareAlternatives prepares the lower qualities of a video from the sources in list. Each
// quality has about half the width and height of the one before. If a source names a stored
// document, that document is used unchanged. The real Telegram creates lower qualities by itself
// and sends them as further documents of the same message. The caller must not hold w.mu.
func (w *world) prepareAlternatives(video document, list []source) ([]document, error) {
	if len(list) > 0 && video.Kind != "video" {
		return nil, invalid("a file of kind %s cannot have alt: Telegram makes lower qualities of videos only", video.Kind)
	}
	var documents []document
	width, height := video.Width, video.Height
	for _, s := range list {
		width, height = width/2&^1, height/2&^1
		d, err := w.prepareDocument(media{Kind: video.Kind, Source: s, Duration: video.Duration, Width: width, Height: height})
		if err != nil {
			return nil, err
		}
		documents = append(documents, d)
	}
	return documents, nil
}

// storeAlternatives stores the prepared lower qualities of a new video and returns their document
// ids. New documents get ids that are derived from the video's id, and are stored in the video's
// DC. So they do not change which DC the next document gets.
func (w *world) storeAlternatives(video document) []int64 {
	var ids []int64
	for i, d := range video.newAlternatives {
		if d.ID == 0 {
			d.ID, d.DC = documentID(w.secret("alternative", video.ID, i)), video.DC
			w.db.documents.put(d.ID, d)
		}
		ids = append(ids, d.ID)
	}
	return ids
}

// tlAlternatives returns the lower qualities of a video in the form in which a message to the bot
// whose id is viewer contains them.
func (w *world) tlAlternatives(viewer, boxID int64, d document) []tg.DocumentClass {
	var list []tg.DocumentClass
	for _, id := range d.Alternatives {
		list = append(list, w.tlDocument(viewer, boxID, w.db.documents.rows[id]))
	}
	return list
}
