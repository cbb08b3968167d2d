using System.Runtime.InteropServices;

namespace Praetor.Files;

/// <summary>
/// Resolves a path through only the symbolic links of root and of this process's user. With a link, any other user could
/// make this process overwrite a file in any directory.
/// </summary>
public static partial class TrustedLinks
{
    // Linux follows at most this number of links in one path.
    private const int LinksMax = 40;

    /// <summary>Returns the absolute path of a file's directory without links. The directory need not exist.</summary>
    /// <exception cref="IOException">The path has another user's link, or too many links.</exception>
    public static string ResolveDirectory(string file)
    {
        var whole = Path.Combine(Environment.CurrentDirectory, file);
        var resolved = "";
        var rest = new Stack<string>();
        Enter(Path.GetDirectoryName(whole) ?? whole);
        for (var links = 0; rest.TryPop(out var part); )
        {
            var next = part == ".." ? Path.GetDirectoryName(resolved) ?? resolved : Path.Join(resolved, part);
            if (new FileInfo(next).LinkTarget is not { } target)
            {
                resolved = next;
            }
            else if (IsForeignLink(next))
            {
                throw new IOException($"{next} is a symbolic link that belongs to another user");
            }
            else
            {
                Enter(++links <= LinksMax ? target : throw new IOException("too many levels of symbolic links"));
            }
        }

        return resolved;

        void Enter(string path)
        {
            var root = Path.GetPathRoot(path) ?? "";
            resolved = root.Length > 0 ? root : resolved;
            foreach (
                var name in path[root.Length..]
                    .Split('/', Path.DirectorySeparatorChar)
                    .Reverse()
                    .Where(static it => it is not ("" or "."))
            )
            {
                rest.Push(name);
            }
        }
    }

    private static bool IsForeignLink(string path)
    {
        // .NET's own wrapper of lstat(2) has the same structure on every system. Its third field is the user.
        var status = new uint[64];
        return !OperatingSystem.IsWindows()
            && (LinkStatus(path, status) != 0 || (status[2] != 0 && status[2] != GetEffectiveUser()));
    }

    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_LStat", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int LinkStatus(string path, [Out] uint[] status);

    [LibraryImport("libc", EntryPoint = "geteuid")]
    private static partial uint GetEffectiveUser();
}
