package ffmpeg

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"image/jpeg"
	"strings"
	"time"
)

// The samples are in Base64, and have 64 × 64 pixels, red on the left and blue on the right.
// "vips copy" has made them from a PNG.
const (
	sampleHEIC = `
AAAAHGZ0eXBoZWljAAAAAG1pZjFoZWljbWlhZgAAAUJtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAA
Imlsb2MAAAAAREAAAQABAAAAAAFmAAEAAAAAAAAALAAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGh2YzEAAAAAwmlwcnAAAACkaXBjbwAAAHhodmND
AQNwAAAAAAAAAAAAHvAA/P34+AAADwMgAAEAGEABDAH//wNwAAADAJAAAAMAAAMAHroCQCEAAQArQgEBA3AAAAMAkAAAAwAAAwAeoCCBBZbqSSmubgQEDAgA
AAMACAAAAwAIQCIAAQAHRAHBcrAiQAAAABRpc3BlAAAAAAAAAEAAAABAAAAAEHBpeGkAAAAAAwgICAAAABZpcG1hAAAAAAAAAAEAAQOBAoMAAAA0bWRhdAAA
ACgoAa8TgOaocNP//iaUf/0654fp5eRL//WmpI/wqHf/rRHRUiv/8uU+`
	sampleAVIF = `
AAAAHGZ0eXBhdmlmAAAAAGF2aWZtaWYxbWlhZgAAAOptZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAA
Imlsb2MAAAAAREAAAQABAAAAAAEOAAEAAAAAAAAAWAAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGF2MDEAAAAAamlwcnAAAABLaXBjbwAAABNjb2xy
bmNseAACAAIABoAAAAAMYXYxQ4EADAAAAAAUaXNwZQAAAAAAAABAAAAAQAAAABBwaXhpAAAAAAMICAgAAAAXaXBtYQAAAAAAAAABAAEEgYIDhAAAAGBtZGF0
EgAKCRgVf/2CBAQNCDJJGAAAAFAJGPIzKOD5KQI0WBzQw+uP69Qm0IYwcziYhsoungLfdX+SPhL9vAm3V21yKrWNtwjxBA0/O1lPzN/H9re+Ik2aiPTVig==`
)

// sampleTimeout limits the conversion of one sample.
const sampleTimeout = 30 * time.Second

// PhotoTrial says why vips does not convert each format; nil = it does. Both need libraries that a vips may lack.
type PhotoTrial struct{ HEIC, AVIF error }

// Trial converts a small photo of each format, and keeps the confinement that vips needs for them.
func (v *Vips) Trial(ctx context.Context) PhotoTrial {
	try := func(sample string) error {
		confined, err := v.confinement.Load().fit(func(c confinement) error { return v.try(ctx, c, sample) })
		v.confinement.Store(&confined)
		return err
	}
	return PhotoTrial{HEIC: try(sampleHEIC), AVIF: try(sampleAVIF)}
}

func (v *Vips) try(ctx context.Context, c confinement, sample string) error {
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout)
	defer cancel()
	const side = 32
	scaled, err := v.scale(ctx, c, base64.NewDecoder(base64.StdEncoding, strings.NewReader(sample)), side)
	if hasHung(err) {
		return err
	} else if err != nil {
		return errors.New(strings.TrimPrefix(err.Error(), ErrDamaged.Error()+": ")) // the sample is not damaged
	}
	picture, err := jpeg.Decode(bytes.NewReader(scaled))
	if err != nil {
		return fmt.Errorf("vips has written no JPEG: %w", err)
	}
	// vips may succeed although it has decoded nothing.
	red, _, notBlue, _ := picture.At(side/4, side/2).RGBA()
	notRed, _, blue, _ := picture.At(side*3/4, side/2).RGBA()
	if min(red, blue) < 0xc000 || max(notRed, notBlue) > 0x4000 {
		return errors.New("vips has written another picture than the photo")
	}
	return nil
}
