package lessons

import (
	"raftplayground/internal/experiment"
	"raftplayground/internal/experiment/report"
	"raftplayground/internal/export/essay"
	"raftplayground/internal/practice"
	"raftplayground/lesson"
	"raftplayground/web/i18n"
	"raftplayground/web/ui"
)

// sitePage is a search result other than a lesson or a term. words are what people call it, and body is more of its text.
type sitePage struct {
	ui.Found
	words, body string
}

// fixedPages have a path, and the catalog keys of their tab, title, description and words. Among equals, an earlier one ranks higher.
var fixedPages = []struct{ path, tab, title, about, words string }{
	{essay.Path, "ui.nav.learn", "ui.essay", "ui.storyPage.essay", "ui.map.words.essay"},
	{"/lessons", "ui.nav.learn", "ui.map.core", "ui.map.course.what", "ui.map.words.course"},
	{"/build", "ui.nav.learn", "build.title", "ui.map.project.what", "ui.map.words.build"},
	{"/ranges", "ui.nav.learn", "ranges.title", "ranges.about", "ui.map.words.ranges"},
	{"/trace#logs", "ui.nav.tools", "ui.trace.logs.title", "ui.map.tools.logs", "ui.map.words.logs"},
	{"/trace", "ui.nav.tools", "ui.trace.title", "ui.map.tools.trace.what", "ui.map.words.trace"},
	{"/experiments", "ui.nav.tools", "ui.experiments.title", "ui.map.experiments", "ui.map.words.experiments"},
	{"/tools", "", "ui.nav.tools", "ui.map.tools", ""},
	{"/practice", "", "ui.practice.title", "ui.practice.intro", "ui.map.words.practice"},
	{"/practice/exam", "ui.nav.practice", "ui.map.exam", "", "ui.map.words.exam"},
	{"/review", "ui.nav.learn", "ui.map.review", "ui.map.review.what", "ui.map.words.review"},
	{"/teaching", "ui.teaching", "ui.teaching.title", "ui.teaching.lead", "ui.map.words.teaching"},
	{"/practice/teaching", "ui.teaching", "ui.practice.teaching.link", "ui.practice.teaching.what", ""},
	{"/teaching#stories", "ui.teaching", "ui.teaching.stories", "ui.teaching.stories.what", "ui.map.words.story"},
	{"/build/check", "ui.teaching", "ui.teaching.homework.project", "build.class.about", "build.class.title"},
	{"/", "", "ui.nav.playground", "ui.description", "ui.map.words.playground"},
	{"/systems", "ui.nav.playground", "ui.systems", "ui.map.systems.what", "ui.map.words.systems"},
	{"/glossary", "", "ui.glossary", "ui.glossary.what", "ui.map.words.glossary"},
}

// sitePages returns the same pages in the same order for every language.
func sitePages(all []*lesson.Lesson, p *i18n.Printer) (pages []sitePage) {
	optional := func(key string) string {
		if key == "" {
			return ""
		}
		return p.T(key)
	}
	for _, f := range fixedPages {
		page := sitePage{Found: ui.Found{Path: f.path, Place: optional(f.tab), Title: p.T(f.title), Text: optional(f.about)}, words: optional(f.words)}
		if f.path == essay.Path {
			page.body, _ = essay.HTML(p.Lang(), "") // every language has the essay
		}
		pages = append(pages, page)
	}
	add := func(path, place, title, text string) {
		pages = append(pages, sitePage{Found: ui.Found{Path: path, Place: p.T(place), Title: title, Text: text}})
	}
	for i, l := range all {
		if s := l.Section; s != nil && (i == 0 || all[i-1].Section != s) {
			add("/lessons#"+s.Name, "ui.nav.learn", s.Text(p.Lang()).Title.Text, s.Text(p.Lang()).Description.Text)
		}
	}
	for _, e := range experiment.All() {
		d := report.Describe(p, e)
		add("/experiments/"+e.Name, "ui.experiments.title", d.Title, d.Question)
	}
	for _, idea := range practice.Ideas() {
		add("/practice/mix?idea="+string(idea), "ui.nav.practice", idea.Title(p), "")
	}
	return pages
}
