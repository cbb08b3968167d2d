using System.Globalization;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Praetor.Files;

namespace Praetor.Platform.Files;

/// <summary>
/// The user ID and group ID of a file's owner. A null ID is left unchanged. Windows files have neither.
/// </summary>
public readonly partial record struct FileOwner(uint? User, uint? Group)
{
    // To chown, -1 means that the user or group stays.
    private const uint Unchanged = uint.MaxValue;

    /// <summary>Looks up names or numbers; an empty text gives null.</summary>
    /// <exception cref="IOException">There is no such user or group.</exception>
    public static FileOwner Named(string user, string group) =>
        new(LookUpId(user, "/etc/passwd", "user"), LookUpId(group, "/etc/group", "group"));

    /// <summary>The present owner of a file, with links followed; nulls if there is no such file.</summary>
    public static FileOwner Read(string path)
    {
        // The structure of stat(2) differs between systems and processors. That of .NET's own wrapper is the same
        // everywhere: it begins with flags, mode, user and group, and has less than half of this size.
        var status = new uint[64];
        return !OperatingSystem.IsWindows() && Status(path, status) == 0
            ? new FileOwner(status[2], status[3])
            : default;
    }

    /// <summary>Fills in a missing user or group from <c>other</c>.</summary>
    public FileOwner Or(FileOwner other) => new(User ?? other.User, Group ?? other.Group);

    /// <summary>Makes this the owner of a file.</summary>
    /// <exception cref="IOException">The process may not do that.</exception>
    public void Give(string path) => Give($"chown {path}", (user, group) => ChangeOwner(path, user, group));

    /// <summary>
    /// Changes the owner of an open file. This is safe even if another user has replaced its name with a link.
    /// </summary>
    /// <exception cref="IOException">The process may not do that.</exception>
    public void Give(SafeFileHandle file) => Give("chown", (user, group) => ChangeOwner(file, user, group));

    private void Give(string operation, Func<uint, uint, int> changeOwner)
    {
        if (this != default && !OperatingSystem.IsWindows() && changeOwner(User ?? Unchanged, Group ?? Unchanged) != 0)
        {
            throw new IOException($"{operation}: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    /// <summary>
    /// Looks the name up in the local file, as Consul does. A user or group from a directory service must be given by
    /// number.
    /// </summary>
    private static uint? LookUpId(string name, string table, string kind)
    {
        if (name.Length == 0)
        {
            return null;
        }

        if (uint.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        foreach (var line in HostFile.ReadSystemText(table).Split('\n'))
        {
            if (
                line.Split(':') is [var known, _, var text, ..]
                && known == name
                && uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number)
            )
            {
                return number;
            }
        }

        throw new IOException($"unknown {kind} {name}: not found in {table}");
    }

    [LibraryImport("libc", EntryPoint = "chown", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ChangeOwner(string path, uint user, uint group);

    [LibraryImport("libc", EntryPoint = "fchown", SetLastError = true)]
    private static partial int ChangeOwner(SafeFileHandle file, uint user, uint group);

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Stat", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Status(string path, [Out] uint[] status);
}
