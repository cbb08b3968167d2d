using Praetor.Files;

namespace Praetor.Platform.Files;

/// <summary>Sets the owner and the mode of a Unix socket, which control who may connect.</summary>
public static class SocketFile
{
    private const UnixFileMode ModeMax = (UnixFileMode)0xfff;

    /// <summary>Applies each setting that is not empty. Call it directly after binding the socket.</summary>
    /// <param name="path">The socket.</param>
    /// <param name="user">A name or a number.</param>
    /// <param name="group">A name or a number.</param>
    /// <param name="mode">Permission bits, octal.</param>
    /// <exception cref="IOException">There is no such user, group or mode, or the agent may not set it.</exception>
    public static void SetAccess(string path, string user, string group, string mode)
    {
        if (OperatingSystem.IsWindows())
        {
            // As in Consul: files have neither mode nor group there.
            return;
        }

        var owner = FileOwner.Named(user, group);
        // Set the mode first, because only the owner may change it.
        if (mode.Length > 0)
        {
            File.SetUnixFileMode(HostPath.ResolveParents(path), ParseMode(mode));
        }

        owner.Give(path);
    }

    private static UnixFileMode ParseMode(string mode)
    {
        var bits = 0;
        foreach (var digit in mode)
        {
            bits = digit is >= '0' and <= '7' && bits <= (int)ModeMax ? bits * 8 + (digit - '0') : int.MaxValue;
        }

        return bits <= (int)ModeMax
            ? (UnixFileMode)bits
            : throw new IOException($"invalid mode {mode}: it must be octal, such as 0770");
    }
}
