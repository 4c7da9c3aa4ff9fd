package format

import (
	"fmt"
	"slices"
	"strings"

	"mirrorsim/model/record"
)

// Config has a cluster's admin set a dynamic config of topics, or delete it:
//
//	config orders on A retention.ms=1000
//	config orders users on A retention.ms=
//
// It has completed when the admin has a result for each topic.
type Config struct {
	Topics     []string
	On         string
	Key, Value string // as written, legal or not; an empty value: deleted
}

func parseConfig(l *line) Act {
	if l.configuresMirror() {
		return parseConfigMirror(l)
	}
	a := &Config{}
	a.Topics, a.On = l.topicsOnCluster()
	a.Key, a.Value = l.setting()
	l.noteMisspelledConfig(a.Key)
	return a
}

// setting reads one word of the form KEY=VALUE, of which the value may be empty.
func (l *line) setting() (key, value string) {
	w := l.word("KEY=VALUE")
	key, value, ok := strings.Cut(w, "=")
	if l.err == nil && (!ok || key == "") {
		l.fail(w, "not of the form KEY=VALUE", "KEY=VALUE", "KEY=")
	}
	return key, value
}

// Changes reports whether the step names the config k, by any of its names.
func (a *Config) Changes(k record.ConfigKey) bool { return slices.Contains(k.Names(), a.Key) }

// Keyword is config.
func (a *Config) Keyword() string { return "config" }

// AppendText appends the line.
func (a *Config) AppendText(dst []byte) []byte {
	return append(dst, "config "+strings.Join(a.Topics, " ")+" on "+a.On+" "+a.Key+"="+a.Value...)
}

// Simpler is the same request for one topic less.
func (a *Config) Simpler() []Act {
	return mapped(oneLess(a.Topics), func(topics []string) Act { return &Config{topics, a.On, a.Key, a.Value} })
}

// ConfigIs is that a dynamic config of a topic has that value by the metadata log of the cluster, or is not set:
//
//	expect config orders on B retention.ms=1000
//	expect config orders on B min.insync.replicas=
//	expect config orders on B mirror.name=m.paused
type ConfigIs struct {
	Topic, On string // Topic may be AllTopics
	Key       record.ConfigKey
	Value     string // as record.ConfigValue has it; empty: not set
}

func parseConfigIs(l *line) Expectation {
	if l.configuresMirror() {
		return mirrorFilterIs{*parseConfigMirror(l)}
	}
	topics, on := l.namesOnCluster()
	if l.namesAll(topics) {
		l.checkAnyTopic(AllTopics, on)
	} else {
		l.checkTopicsOn(on, topics)
	}
	key, value := l.setting()
	e := ConfigIs{On: on, Value: value}
	if l.err != nil {
		return e
	}
	if e.Topic = topics[0]; len(topics) > 1 {
		l.fail(topics[1], "expected exactly one topic")
	}
	var known bool
	if key == record.MirrorName.String() {
		e.Key = record.MirrorName
	} else if e.Key, known = record.ParseConfigKey(key); !known {
		l.fail(key, unknownConfig(key))
	} else if v, ok := record.ParseConfig(e.Key, value); ok {
		e.Value = v.Text
	} else if value != "" {
		l.fail(key+"="+value, "invalid value for this config", configForm(e.Key, value))
	}
	return e
}

// AppendText appends the expectation.
func (e ConfigIs) AppendText(dst []byte) []byte {
	return fmt.Appendf(dst, "config %s on %s %v=%s", e.Topic, e.On, e.Key, e.Value)
}

// Check compares the value.
func (e ConfigIs) Check(v View) error {
	err := errNoTopic
	for e.Topic = range topicsMeant(v, e.On, e.Topic) {
		if err = e.checkTopic(v); err != nil {
			break
		}
	}
	return err
}

func (e ConfigIs) checkTopic(v View) error {
	switch value, set := v.Config(e.On, e.Topic, e.Key); {
	case value == e.Value:
		return nil
	case set:
		return fmt.Errorf("%v of %s on %s is %s", e.Key, e.Topic, e.On, value)
	}
	return absent.Errorf("%v of %s on %s is not set", e.Key, e.Topic, e.On)
}
