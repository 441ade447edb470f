package access

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Other projects' apps request pictures and films without their token, and send only the id of the item. So this id
// is the permission. It is one AES block of the kind (1 byte), the object (4), the part (2), the device (4) and 5
// zero bytes. A guessed or changed id decrypts to random bytes, which would have to contain these zeros and the
// 31 random bits of a device that is logged in.
//
// An id says only which device has got it. The caller must still read the item as the viewer of this device.

const (
	// openedLife is how long the id of a file opens its bytes after the device has read the item.
	openedLife = 24 * time.Hour
	// openedInterval is how old a stored reading must be before a new one replaces it. So a file may close this much earlier.
	openedInterval = time.Hour
)

var errNotOpened = teleplay.Fail(teleplay.ErrDenied, "token_expired", "This app has not opened this file in the last day. Open it in the app again.")

// ItemKind says what the object of an Item is. The protocol chooses all kinds but ItemFile.
type ItemKind uint8

// ItemFile is the kind of an Item whose object is a file.
const ItemFile ItemKind = 1

// Item names a file, a work, a folder or another object. ItemID encrypts it to an id.
type Item struct {
	Kind   ItemKind
	Object int32
	Part   uint16
}

func itemCipher(secret []byte) cipher.Block {
	block, err := aes.NewCipher(DeriveKey(secret, "item/1", 32))
	if err != nil {
		panic(err) // cannot happen: the key has a valid length
	}
	return block
}

// ItemID returns the id of an item for a device, as 32 hex digits. An id for device 0 opens nothing without a token.
func (r Keyring) ItemID(device int32, it Item) string {
	var b [aes.BlockSize]byte
	b[0] = byte(it.Kind)
	binary.BigEndian.PutUint32(b[1:], uint32(it.Object))
	binary.BigEndian.PutUint16(b[5:], it.Part)
	binary.BigEndian.PutUint32(b[7:], uint32(device))
	r[0].item.Encrypt(b[:], b[:])
	var digits [2 * aes.BlockSize]byte
	hex.Encode(digits[:], b[:])
	return string(digits[:])
}

// ParseItemID returns the item that an id of any device names. It also accepts upper case, the dashes of a
// UUID, and ids that were made with the previous JWT_SECRET.
func (r Keyring) ParseItemID(id string) (it Item, ok bool) {
	it, _, ok = r.openItemID(id)
	return it, ok
}

func (r Keyring) openItemID(id string) (it Item, device int32, ok bool) {
	if len(id) == 36 && id[8] == '-' && id[13] == '-' && id[18] == '-' && id[23] == '-' {
		id = id[:8] + id[9:13] + id[14:18] + id[19:23] + id[24:]
	}
	if len(id) != 2*aes.BlockSize {
		return it, 0, false
	}
	var sent, b [aes.BlockSize]byte
	if _, err := hex.Decode(sent[:], []byte(id)); err != nil {
		return it, 0, false
	}
	for _, k := range r {
		k.item.Decrypt(b[:], sent[:])
		if b[11]|b[12]|b[13]|b[14]|b[15] == 0 {
			it = Item{ItemKind(b[0]), int32(binary.BigEndian.Uint32(b[1:])), binary.BigEndian.Uint16(b[5:])}
			return it, int32(binary.BigEndian.Uint32(b[7:])), true
		}
	}
	return it, 0, false
}

// ByPictureID returns the viewer of the device that has got an id, while it is logged in. The caller may send
// this viewer only the pictures of that item.
func (a *Apps) ByPictureID(ctx context.Context, id string) (Viewer, error) {
	_, device, _ := a.accounts.checker.Keys().openItemID(id)
	return a.byDevice(ctx, device)
}

// ByFileID is like ByPictureID for the id of a file that the device has opened in the last 24 hours. others
// are the further ids in the request, which must be of the same device. The caller may send the viewer only
// the file that id names, and its subtitles.
func (a *Apps) ByFileID(ctx context.Context, id string, others ...string) (Viewer, error) {
	c := a.accounts.checker
	it, device, _ := c.Keys().openItemID(id)
	if it.Kind != ItemFile {
		return Viewer{}, ErrUnauthenticated
	}
	for _, other := range others {
		if _, same, _ := c.Keys().openItemID(other); same != device {
			return Viewer{}, ErrUnauthenticated
		}
	}
	v, err := a.byDevice(ctx, device)
	if err != nil {
		return Viewer{}, err
	}
	until, err := a.catalog.Apps.OpenUntil(ctx, v.Session, it.Object)
	if err != nil {
		return Viewer{}, err
	}
	if !c.o.Now().Before(until) {
		return Viewer{}, errNotOpened
	}
	v.openUntil = until
	return v, nil
}

// byDevice does not extend the login, so that an id which somebody has copied cannot keep itself valid.
func (a *Apps) byDevice(ctx context.Context, device int32) (Viewer, error) {
	if device == 0 {
		return Viewer{}, ErrUnauthenticated
	}
	s, err := a.catalog.Apps.ByDevice(ctx, device)
	if errors.Is(err, teleplay.ErrNotFound) {
		return Viewer{}, ErrSessionEnded
	}
	if err != nil {
		return Viewer{}, err
	}
	v, err := a.viewer(ctx, s)
	v.byItemID = true
	return v, err
}

// NoteOpened lets the viewer's device fetch files by their ids for the next 24 hours. The viewer must have sent its token.
// The next login of the device must open them again.
func (a *Apps) NoteOpened(ctx context.Context, v Viewer, files ...int32) error {
	if v.Device == 0 || v.byItemID {
		return ErrUnauthenticated
	}
	until := a.accounts.checker.o.Now().Add(openedLife)
	for _, file := range files {
		stored, err := a.catalog.Apps.OpenUntil(ctx, v.Session, file)
		if err != nil {
			return err
		}
		if stored.After(until) || !stored.After(until.Add(-openedInterval)) { // it is later if the clock was set back
			return a.catalog.Apps.Open(ctx, v.Session, files, until)
		}
	}
	return nil
}
