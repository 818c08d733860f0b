package experiment

import "slices"

func packetLossAnswer(r *Result) Answer {
	return availabilityAnswer(r, "answer.loss", r.Request.chosen("links"))
}

func flappingLinkAnswer(r *Result) Answer {
	return availabilityAnswer(r, "answer.down", r.Request.chosen("cut"))
}

// availabilityAnswer quotes every series at one setting, and says up to which setting the fault is harmless.
func availabilityAnswer(r *Result, key, fault string) Answer {
	options := slices.DeleteFunc(slices.Clone(r.Request.Series), func(name string) bool { return name == seriesPaxos })
	if len(options) < 2 {
		return Answer{}
	}
	// The quoted setting is where the choice of options matters most. At a fixed one, all of them may be fine, or all down.
	var quoted, widest, harmless float64
	isHarmless := true
	for _, setting := range r.Request.Experiment.Settings {
		var medians []float64
		for _, name := range options {
			medians = append(medians, r.group(name, setting).Median)
		}
		if gap := slices.Max(medians) - slices.Min(medians); gap >= widest {
			quoted, widest = setting, gap
		}
		isHarmless = isHarmless && slices.Min(medians) == 100
		if isHarmless {
			harmless = setting
		}
	}
	a := Answer{Caption: []Phrase{phrase(key+"."+fault, "setting", quoted)}}
	label, plain := r.Request.Experiment.SeriesLabel, r.group(seriesRaft, quoted)
	differs := func(name string) bool { return compare(r.group(name, quoted), plain) != unclear }
	if widest > 0 && slices.ContainsFunc(options, differs) {
		a.Caption = append(a.Caption, phrase(key+".widest"))
	}
	if harmless > 0 {
		a.Caption = append(a.Caption, phrase(key+".harmless", "setting", harmless))
	}
	for _, name := range r.Request.Series {
		if name == seriesRaft {
			a.Figures = append(a.Figures, medianFigure(plain, label(name)))
		} else {
			a.Figures = append(a.Figures, comparedFigure(r.group(name, quoted), plain, label(name), label(seriesRaft)))
		}
	}
	return a
}
