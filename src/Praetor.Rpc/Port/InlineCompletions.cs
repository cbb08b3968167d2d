using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Praetor.Rpc.Port;

/// <summary>
/// Lets the reads and writes of one socket complete without the thread pool, which requests can fill for seconds.
/// </summary>
/// <remarks>
/// .NET's public switch for this applies to all sockets of the process, and one long request would then stop all
/// others. The property for one socket is internal, and kept for callers like this one. The field case
/// <c>busy-thread-pool-does-not-stall-raft</c> fails if a new runtime changes it. Windows has no such property.
/// </remarks>
internal static class InlineCompletions
{
    /// <summary>
    /// The socket must be awaited by a loop with a thread of its own: other continuations would run on the thread that
    /// polls all sockets.
    /// </summary>
    public static void Enable(Socket socket)
    {
        if (!OperatingSystem.IsWindows())
        {
            Prefer(socket, isInline: true);
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_PreferInlineCompletions")]
    private static extern void Prefer(Socket socket, bool isInline);
}
