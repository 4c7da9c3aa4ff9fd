// Package shrinkrule lets package explain give the minimizer a rule that costs several runs to check.
//
//	small, err := shrink.Shrink(shrinkrule.With(ctx, find), s, options)
//
// The minimizer asks ShrinkOptions.Keep about every smaller scenario. It checks a rule only now and then, and goes back to the last
// scenario that passed if the check fails. The rule travels in the context, so that it is no part of package shrink's API.
package shrinkrule
