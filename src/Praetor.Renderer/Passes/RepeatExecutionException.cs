namespace Praetor.Renderer.Passes;

/// <summary>
/// Aborts and restarts an execution before it uses a missing value. The function that throws it must return a different
/// value in the next execution.
/// </summary>
internal sealed class RepeatExecutionException : Exception;
