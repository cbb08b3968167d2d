using System.Runtime.InteropServices;

namespace Praetor.Processes.Children;

/// <summary>A program cannot be started. The message is Go's, which users see in the output of checks.</summary>
public sealed class ChildStartException(string message) : IOException(message)
{
    /// <param name="error">The operating system's error number.</param>
    internal ChildStartException(string program, int error)
        : this($"fork/exec {program}: {Marshal.GetPInvokeErrorMessage(error).ToLowerInvariant()}") { }
}
