using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace Praetor.Foundation.Network;

// This class only sets an option of a socket that another project owns, so simulations never reach it.
#pragma warning disable RS0030

/// <summary>
/// Lets the reads and writes of one socket complete without the thread pool. Raft needs this because requests can fill
/// the pool for seconds, and the built-in proxy needs it to save context switches.
/// </summary>
/// <remarks>
/// .NET's public switch for this applies to all sockets of the process, and one long request would then stop all
/// others. The property for one socket is internal, and kept for callers like this one. The regression test
/// <c>busy-thread-pool-does-not-stall-raft</c> fails if a new runtime changes it. Windows has no such property.
/// </remarks>
public static class InlineCompletions
{
    /// <summary>
    /// From now on, continuations run on a thread that polls many sockets, unless they belong to a loop with a thread
    /// of its own. They must not block or compute for long.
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
