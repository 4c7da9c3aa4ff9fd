// Package readback reads everything that a quiet cluster stores through Kafka's client protocol, and reports it as events for the
// outside view. It does not use the model's clients. Whatever stays unavailable is left out.
package readback
