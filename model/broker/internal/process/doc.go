// Package process has the lifecycle of a broker process. It follows Kafka's BrokerLifecycleManager and BrokerServer.shutdown.
//
//	starting --registered--> fenced --unfenced--> running --signal--> shutting down --approval or timeout--> exited
//
// A signal before running exits at once, and a broker without a usable log directory halts in any state. A running broker that the
// controller fences again stays running, and serves from the metadata that it has.
//
// Kafka's broker exits if it has not registered within a minute. The model assumes a supervisor that starts it again. An
// unregistered broker holds nothing and answers nobody, so it simply stays starting.
package process
