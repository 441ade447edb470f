package follow_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func poster(caption string) teleplay.Update {
	return teleplay.Update{Text: caption, Media: &teleplay.Media{Kind: teleplay.MediaPhoto, Document: 3, Size: 50_000, Width: 600, Height: 900}}
}

// readings returns the name and the ReadsAs of each file that has a post, in the order of the posts.
func (f *fixture) readings() (all [][2]string) {
	rows := must(f.db.Reader.Query(`SELECT file_name, reads_as FROM files JOIN post_addresses ON number = channel_message_id
		WHERE missing_at IS NULL ORDER BY message`))(f)
	defer rows.Close()
	for rows.Next() {
		var r [2]string
		f.ok(rows.Scan(&r[0], &r[1]))
		all = append(all, r)
	}
	return all
}

func TestPosterAndFilmInTwoBatches(t *testing.T) {
	run(t, func(f *fixture) {
		f.films.skipTo(199)
		f.films.post(poster("Glassroad (2017)"), film("4471.mp4"), poster("Meadow (2022)"))
		f.attach(f.films)
		f.restartAfter(0)
		f.films.post(film("4472.mp4"))
		pass(soon)
		var got []string
		for _, r := range f.readings() {
			got = append(got, r[1])
		}
		f.equal(got, []string{"Glassroad (2017)-poster.jpg", "Glassroad (2017).mp4", "Meadow (2022)-poster.jpg", "Meadow (2022).mp4"})
	})
}

// Following random changes one by one gives the files that a first scan finds afterwards.
func TestFollowingEqualsScanning(t *testing.T) {
	run(t, func(f *fixture) {
		random := rand.New(rand.NewPCG(1, 2))
		c := f.attach(f.films)
		ids := []int32{f.films.post(film("1.mp4"))}
		for i := range int64(150) {
			title, name := fmt.Sprintf("Meadow (%d)", 1900+i%99), fmt.Sprint(4000+i, ".mp4")
			kinds := []teleplay.Update{poster(title), {Text: title}, {}, film(name), film(name), file(name, 1<<30+i, title)}
			u := kinds[random.IntN(len(kinds))]
			u.Album = i / 4 * (i / 4 % 2)
			switch id := ids[random.IntN(len(ids))]; random.IntN(8) {
			case 0:
				f.films.delete(id)
			case 1, 2:
				f.films.edit(id, u)
			case 3:
				f.films.skipTo(f.films.lastID + random.Int32N(130))
			default:
				ids = append(ids, f.films.post(u))
			}
			pass(time.Duration(random.IntN(2)) * time.Second)
		}
		pass(soon)
		followed := f.readings()
		f.ok(f.Detach(f.ctx, f.ann, c.ID))
		f.wantFiles()
		f.attach(f.films)
		pass(time.Minute)
		f.equal(followed, f.readings())
		f.equal(len(followed) > 30, true)
	})
}
