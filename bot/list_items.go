package bot

import (
	"github.com/teleplay/teleplay"
)

func folderButtons(folders []teleplay.Folder) [][]teleplay.Button {
	var rows [][]teleplay.Button
	for _, f := range folders {
		rows = append(rows, []teleplay.Button{{Text: "📁 " + shortName(folderName(f)), Data: "folder:" + id(f.ID)}})
	}
	return rows
}

func fileButtons(files []teleplay.File) [][]teleplay.Button {
	var rows [][]teleplay.Button
	for _, f := range files {
		rows = append(rows, []teleplay.Button{{Text: kindIcon[f.Kind] + " " + shortName(safeText(f.Name)), Data: "file:" + id(f.ID)}})
	}
	return rows
}

var kindIcon = map[teleplay.FileKind]string{
	teleplay.Video: "🎬", teleplay.Audio: "🎵", teleplay.Image: "🖼", teleplay.Document: "📄",
}
