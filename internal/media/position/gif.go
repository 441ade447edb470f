package position

// gif cleans the XMP of a GIF. It stands there as plain text, with an end that leads decoders past any bytes but zeros.
func (f *file) gif(s span) {
	start, end := []byte("\x0bXMP DataXMP"), []byte("\x01\xff\xfe\xfd")
	for s.size() > 0 && f.err == nil {
		s = span{f.index(s, start), s.end}.after(int64(len(start)))
		text := span{s.at, f.index(s, end)}
		f.edit(cleanXMP, text)
		s.at = text.end
	}
}
