package format

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// ConfigRecords returns the configs of the statement, ordered by name and without a topic id. It leaves out lists of throttled
// replicas, which the model does not store, and any config that [Build] would refuse.
func (t *Topic) ConfigRecords() (records []record.TopicConfigRecord) {
	if len(t.Configs) == 0 {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(t.Configs)) {
		key, known := record.ParseConfigKey(name)
		if value, valid := record.ParseConfig(key, t.Configs[name]); known && valid {
			records = append(records, record.TopicConfigRecord{Key: key, Value: value.Text})
		}
	}
	return records
}

func (t *Topic) appendConfigs(dst []byte) []byte {
	for _, name := range slices.Sorted(maps.Keys(t.Configs)) {
		dst = append(dst, " "+name+"="+t.Configs[name]...)
	}
	return dst
}

// throttledReplicas matches a list of PARTITION:BROKER, which may be empty.
var throttledReplicas = regexp.MustCompile(`^(\d+:\d+(,\d+:\d+)*)?$`)

func isThrottle(k record.ConfigKey) bool {
	return k == record.LeaderThrottled || k == record.FollowerThrottled
}

// nextPair matches a comma that ends one NAME=VALUE and begins the next.
var nextPair = regexp.MustCompile(`,([\w.-]+=)`)

// splitPasted separates pairs that are joined by commas, as kafka-topics --describe prints them. A value may have commas too.
func splitPasted(words []string) (pairs []string) {
	for _, word := range words {
		pairs = append(pairs, strings.Fields(nextPair.ReplaceAllString(word, " $1"))...)
	}
	return pairs
}

// takeConfigs removes the topic configs from the rest of the line and returns them, which leaves the statement's own options.
func (l *line) takeConfigs() (configs map[string]string) {
	options := slices.Clone(l.words[:l.next])
	for _, word := range splitPasted(l.words[l.next:]) {
		name, text, _ := strings.Cut(word, "=")
		key, known := record.ParseConfigKey(name)
		if !known {
			if strings.Contains(name, ".") || Nearest(name, record.ConfigNames()) != "" {
				l.fail(name, unknownConfig(name))
			}
			options = append(options, word)
			continue
		}
		value, valid := record.ParseConfig(key, strings.Trim(text, "[]")) // kafka-configs takes a list in brackets
		if isThrottle(key) && strings.Contains(word, "=") && throttledReplicas.MatchString(text) {
			value.Text = text
		} else if !valid {
			l.fail(word, "invalid value for this config", configForm(key, text))
		}
		if _, twice := configs[key.String()]; twice {
			l.fail(word, "this config is given twice")
		}
		if configs == nil {
			configs = map[string]string{}
		}
		configs[key.String()] = value.Text
		if record.CompactionLagsConflict(func(k record.ConfigKey) string { return configs[k.String()] }) {
			l.fail(word, record.CompactionLagRule)
		}
	}
	l.words = options
	return configs
}

// noteMisspelledConfig keeps an error for the end of the file if a config step names something close to a config.
func (l *line) noteMisspelledConfig(name string) {
	if _, known := record.ParseConfigKey(name); known || l.err != nil || l.p.misspelled != nil {
		return
	}
	if Nearest(name, record.ConfigNames()) != "" {
		pending := line{p: l.p}
		pending.fail(name, unknownConfig(name))
		l.p.misspelled = pending.err
	}
}

// refuseMisspelledConfig reports the noted error, unless the scenario tests that a cluster rejects a config.
func (p *parser) refuseMisspelledConfig() {
	intended := slices.ContainsFunc(p.s.Expect, func(e Expect) bool {
		is, ok := e.Do.(ErrorIs)
		return ok && is.Code == wire.InvalidConfig
	})
	if p.misspelled != nil && !intended && len(p.errors) == 0 {
		p.errors = append(p.errors, p.misspelled)
	}
}
