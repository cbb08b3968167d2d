namespace Praetor.Foundation.Hcl;

/// <summary>Carries a syntax error to the parser's public method, which always catches it.</summary>
internal sealed class TreeException(string message) : Exception(message);
