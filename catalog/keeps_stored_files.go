package catalog

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay"
)

// bareFile is a file with only what its own row and its segments say, which is enough to fetch it.
type bareFile struct {
	teleplay.File
	series int32 // id of the work; 0 = the file is no episode
	season int
	order  int64 // the same for all versions of an episode
}

const selectBareFile = `SELECT f.id, f.user_id, f.folder_id, f.channel_message_id,
	f.file_size, f.message_date, coalesce(f.document_id, 0), ` + selectSegments + `,
	f.file_name, f.mime_type, f.file_type, f.duration, f.missing_at, CASE WHEN ` + isEpisode + ` THEN f.work_id END, f.season, f.work_order FROM files f `

func scanBareFile(s scanner) (f bareFile, err error) {
	err = s.Scan(&f.ID, &f.User, (*nullID)(&f.Folder), &f.Message, &f.Size, (*dbTime)(&f.Date), &f.Document, (*segmentList)(&f.Segments),
		&f.Name, &f.MIME, &f.Kind, &f.Duration, (*dbTime)(&f.Missing), (*nullID)(&f.series), &f.season, &f.order)
	if f.Segments != nil {
		f.Document = f.Segments[0].Document
	}
	return f, err
}

// filesPerQuery is for how many ids or posts one query of eachBareFile reads the files. It bounds the time
// and the memory of the query.
const filesPerQuery = 5000

// eachBareFile calls visit for each file whose column has one of the values. The column must have an index.
func (t *tx) eachBareFile(column string, values []int32, visit func(bareFile)) error {
	for batch := range slices.Chunk(values, filesPerQuery) {
		files, err := list(t, scanBareFile, selectBareFile+`WHERE `+t.db.dialect.inList(column, "$1"), jsonList(batch...))
		if err != nil {
			return err
		}
		for _, f := range files {
			visit(f)
		}
	}
	return nil
}

// matchingPosts returns the ids of the files that a user sees and that match a filter, in ascending order.
// Its time depends on the number of posts in the filter, and not on the size of the library.
func (t *tx) matchingPosts(v *view, filter *teleplay.PostFilter) (ids []int32, err error) {
	err = t.eachBareFile("f.channel_message_id", filter.Posts, func(f bareFile) {
		if (v.child != nil || v.sees(f.File)) && filter.Matches(f.File) {
			ids = append(ids, f.ID)
		}
	})
	if v.child != nil && err == nil {
		return v.seenOf(t, ids)
	}
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// CountEpisodes returns, for each series from DB.Series, how many of its episodes have a file that matches a filter.
func (k Keeps) CountEpisodes(ctx context.Context, series []teleplay.Series, filter *teleplay.PostFilter) ([]int, error) {
	var ids []int32
	for _, s := range series {
		ids = append(ids, s.Files...)
	}
	column := "f.id"
	if len(filter.Posts) < len(ids) { // both lists lead to all files that count, and the shorter one is faster
		column, ids = "f.channel_message_id", filter.Posts
	}
	orders := map[int32]int64{}
	err := k.db.read(ctx, "count episodes", func(t *tx) error {
		return t.eachBareFile(column, ids, func(f bareFile) {
			if filter.Matches(f.File) {
				orders[f.ID] = f.order
			}
		})
	})
	numbers := make([]int, len(series))
	for i, s := range series {
		episodes := map[int64]bool{}
		for _, id := range s.Files {
			if order, counted := orders[id]; counted {
				episodes[order] = true
			}
		}
		numbers[i] = len(episodes)
	}
	return numbers, err
}
