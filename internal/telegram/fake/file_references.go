package fake

import (
	"bytes"
	"encoding/binary"
	"time"
)

// accountFile is a pair of an account and a file.
type accountFile struct {
	Account  int64 `json:"account"`
	Document int64 `json:"document"`
}

// A file reference has 25 bytes: 1 for where the account saw the file, 4 for the epoch, 4 for the
// unix time of issue, and 16 of a MAC over these values, the account and the file. Each POST
// /references/expire starts a new epoch. So references from before and after it can be told apart,
// even within the same second. In a reference from another channel than the storage channel, 8 bytes with the channel's id follow.

const referenceSize = 25

// Where the account saw the file of a file reference. A reference from a channel is valid only while the bot is in that channel.
const (
	seenInStorage      = 1
	seenInPrivate      = 2
	seenInOtherChannel = 3
)

// newReference returns a new file reference for the account, which sees the file in the message box
// with the id boxID.
func (w *world) newReference(account, document, boxID int64) []byte {
	if h := (accountFile{account, document}); !w.db.issued.rows[h] {
		// The journal gets this pair of account and file only with the next change of the world.
		// That is enough, because the pairs are only counted when a test expires file references.
		w.db.issued.put(h, true)
	}
	var channel int64
	if w.isChannel(boxID) {
		channel = boxID
	}
	return w.signReference(account, document, channel, uint32(w.db.counters.rows["epoch"]), uint32(w.now().Unix()))
}

// signReference returns the reference to a file in a channel, or in a private chat if channel is 0.
func (w *world) signReference(account, document, channel int64, epoch, issued uint32) []byte {
	sign := func(where byte, place int64) []byte {
		b := binary.BigEndian.AppendUint32([]byte{where}, epoch)
		b = binary.BigEndian.AppendUint32(b, issued)
		return append(b, w.secret("reference", account, document, place, epoch, issued)[:referenceSize-len(b)]...)
	}
	switch channel {
	case 0:
		return sign(seenInPrivate, seenInPrivate)
	case channelID:
		return sign(seenInStorage, seenInStorage)
	}
	return binary.BigEndian.AppendUint64(sign(seenInOtherChannel, channel), uint64(channel))
}

// referenceChannel returns the id of the channel from which a file reference claims to be; 0 = from none.
func referenceChannel(ref []byte) int64 {
	switch {
	case len(ref) == referenceSize && ref[0] == seenInStorage:
		return channelID
	case len(ref) == referenceSize+8:
		return int64(binary.BigEndian.Uint64(ref[referenceSize:]))
	}
	return 0
}

// checkReference returns the error with which the server refuses a file reference of the account,
// or nil if the reference is valid.
func (w *world) checkReference(account, document int64, ref []byte) error {
	if len(ref) == 0 {
		return refuse(400, "FILE_REFERENCE_EMPTY")
	}
	if len(ref) < referenceSize {
		return refuse(400, "FILE_REFERENCE_INVALID")
	}
	channel, epoch, issued := referenceChannel(ref), binary.BigEndian.Uint32(ref[1:]), binary.BigEndian.Uint32(ref[5:])
	if !bytes.Equal(ref, w.signReference(account, document, channel, epoch, issued)) {
		return refuse(400, "FILE_REFERENCE_INVALID")
	}
	for _, h := range []accountFile{{account, document}, {account, 0}, {0, document}, {0, 0}} {
		if epoch < w.db.expired.rows[h] {
			return refuse(400, "FILE_REFERENCE_EXPIRED")
		}
	}
	if w.now().Sub(time.Unix(int64(issued), 0)) >= time.Duration(w.settings().ReferenceTTL) {
		return refuse(400, "FILE_REFERENCE_EXPIRED")
	}
	if channel != 0 && w.membership(channel, account).Role == roleNone {
		return refuse(400, "CHANNEL_PRIVATE")
	}
	if w.blocksDocument(account, channel, document) {
		return refuse(400, "FILE_REFERENCE_EXPIRED")
	}
	return nil
}

// expireReferences ends all file references that were issued until now, for one account and one
// file; 0 means all accounts or all files. It returns how many pairs of an account and a file had
// references that no earlier call of expireReferences has ended.
func (w *world) expireReferences(account, document int64) (int, error) {
	n := 0
	err := w.change(func() error {
		if account != 0 && w.db.bots.rows[account].ID == 0 {
			return notFound("bot")
		}
		if document != 0 && w.db.documents.rows[document].ID == 0 {
			return notFound("document")
		}
		w.db.expired.put(accountFile{account, document}, uint32(w.next("epoch")))
		for h := range w.db.issued.rows {
			if (account == 0 || h.Account == account) && (document == 0 || h.Document == document) {
				w.db.issued.drop(h)
				n++
			}
		}
		return nil
	})
	return n, err
}
