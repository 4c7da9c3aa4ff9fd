package format

import (
	"maps"
	"slices"
	"strings"

	"mirrorsim/model/record"
	"mirrorsim/model/wire"
)

// ConfigRecords returns the configs of the statement, ordered by name and without a topic id. It leaves out any that [Build] would refuse.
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

// takeConfigs removes the topic configs from the rest of the line and returns them, which leaves the statement's own options.
func (l *line) takeConfigs() (configs map[string]string) {
	options := slices.Clone(l.words[:l.next])
	for _, word := range l.words[l.next:] {
		name, text, _ := strings.Cut(word, "=")
		key, known := record.ParseConfigKey(name)
		if !known {
			if strings.Contains(name, ".") || Nearest(name, record.ConfigNames()) != "" {
				l.fail(name, unknownConfig(name))
			}
			options = append(options, word)
			continue
		}
		value, valid := record.ParseConfig(key, text)
		if !valid {
			l.fail(word, "invalid value for this config", record.ConfigForm(key))
		}
		if _, twice := configs[key.String()]; twice {
			l.fail(word, "this config is given twice")
		}
		if configs == nil {
			configs = map[string]string{}
		}
		configs[key.String()] = value.Text
	}
	l.words = options
	return configs
}

// unknownConfig is the message for a name that is no config. The list of all configs would be too long for it.
func unknownConfig(name string) string {
	if name == record.MirrorName.String() {
		return "only the controller sets this config"
	}
	if near := Nearest(name, append(record.ConfigNames(), record.MirrorName.String())); near != "" {
		return "unknown config (did you mean " + near + "?)"
	}
	return "unknown config (`mirrorsim help language` lists them)"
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
