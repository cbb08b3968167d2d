using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace Praetor.Foundation;

/// <summary>
/// Assertions that stay enabled in release builds, so that corrupt state stops the process before it spreads.
/// </summary>
public static class Invariant
{
    /// <summary>Ends the process, through <see cref="InvariantException"/>, unless the condition holds.</summary>
    /// <param name="condition">
    /// One condition; split compound ones, so that the message names the one that broke.
    /// </param>
    /// <param name="because">The rule, as a sentence.</param>
    [StackTraceHidden]
    public static void Check([DoesNotReturnIf(false)] bool condition, string because)
    {
        if (!condition)
        {
            throw new InvariantException(because);
        }
    }
}

/// <summary>
/// Reports a bug or corrupt state. It terminates the process, unless it is caught at the boundary of a connection or
/// request. In that case only the connection or request fails.
/// </summary>
public sealed class InvariantException(string message) : Exception(message);
