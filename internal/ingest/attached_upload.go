package ingest

import (
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// AttachedUpload describes the file of a post that a person has made. It takes what ReadPost takes. The result has no
// owner, no number and no address.
func AttachedUpload(u teleplay.Update, nearby []teleplay.Update, folder string) (teleplay.Upload, works.PostDetails) {
	file := UploadAmong(u, teleplay.Stored{Date: u.Date}, nearby)
	channel, i := channelAround(u, nearby, folder)
	file.ReadsAs = readName(channel, i)
	file.Thumb = u.Media.Thumb // any other thumbnail would need the file's bytes
	file.File.Tags = teleplay.Tags{Title: CleanName(u.Media.Title), Artist: CleanName(u.Media.Performer)}
	return file, channel.Details(i)
}
