package slicesx_test

import (
	"slices"
	"strconv"
	"testing"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func isEven(n int) bool { return n%2 == 0 }

func TestMapNeverReturnsNil(t *testing.T) {
	check.Equal(t, slicesx.Map([]int{1, 2}, strconv.Itoa), []string{"1", "2"})
	check.Equal(t, slicesx.Map(nil, strconv.Itoa), []string{})
}

func TestMatchingItems(t *testing.T) {
	list := []int{1, 2, 3, 4}
	check.Equal(t, slicesx.Filter(list, isEven), []int{2, 4})
	check.Equal(t, list, []int{1, 2, 3, 4})
	check.Equal(t, slicesx.Filter(list[:1], isEven), []int(nil))
	check.Equal(t, slicesx.Count(list, isEven), 2)
	first, found := slicesx.Find(list, isEven)
	check.Equal(t, []any{first, found}, []any{2, true})
	first, found = slicesx.Find(list[:1], isEven)
	check.Equal(t, []any{first, found}, []any{0, false})
}

func TestByKeyKeepsTheLastItem(t *testing.T) {
	check.Equal(t, slicesx.ByKey([]int{1, 2, 3}, isEven), map[bool]int{true: 2, false: 3})
}

func TestTrueFirst(t *testing.T) {
	list := []int{1, 2, 3, 4}
	slices.SortStableFunc(list, func(a, b int) int { return slicesx.TrueFirst(isEven(a), isEven(b)) })
	check.Equal(t, list, []int{2, 4, 1, 3})
}
