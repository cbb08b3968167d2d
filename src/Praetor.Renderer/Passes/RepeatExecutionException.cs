namespace Praetor.Renderer.Passes;

/// <summary>
/// Ends an execution before it uses a value that is missing, and starts it again. The function that throws it must give
/// another value then.
/// </summary>
internal sealed class RepeatExecutionException : Exception;
