package fake

import "github.com/gotd/td/bin"

// errNotImplemented is the error for requests that use a feature that the fake Telegram does not
// have. A success would hide that the feature was ignored.
var errNotImplemented = refuse(400, "NOT_IMPLEMENTED")

// These lists have the flag bits of the optional fields that the fake Telegram accepts in some
// requests of bots. It refuses such a request with other optional fields. Most accepted fields have
// their real effect. The fake ignores those whose effect no client can see: no_webpage (there are
// no link previews), background, clear_draft, update_stickersets_order, allow_paid_floodskip,
// with_my_score (there are no games), nosound_video (no video becomes an animation) and query (for
// statistics).
var (
	sendMessageFlags     = []int{0, 1, 2, 3, 5, 6, 7, 14, 15, 19}
	sendMediaFlags       = []int{0, 2, 3, 5, 6, 7, 14, 15, 19}
	sendMultiMediaFlags  = []int{0, 5, 6, 7, 14, 15, 19}
	editMessageFlags     = []int{1, 2, 3, 11, 14}
	pinMessageFlags      = []int{0, 1, 2} // pm_oneside has no effect in a channel
	forwardMessagesFlags = []int{5, 6, 8, 11, 12, 14, 19, 22}

	uploadedDocumentFlags = []int{2, 3, 4} // flag bits of the optional fields thumb, nosound_video and force_file of an inputMediaUploadedDocument
	storedDocumentFlags   = []int{1}       // flag bit of the optional field query of an inputMediaDocument
)

// checkFlags returns an error if a request sets an optional field whose flag bit is not among the
// given bits.
func checkFlags(set bin.Fields, bits ...int) error {
	for _, n := range bits {
		set.Unset(n)
	}
	if set != 0 {
		return errNotImplemented
	}
	return nil
}
