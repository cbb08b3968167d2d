using System.IO.Enumeration;
using System.Security.Cryptography;
using Praetor.Certificates.Trust;
using Praetor.Files;

namespace Praetor.Certificates.Pem;

/// <summary>
/// Reads the CA certificates that an operator gives to an agent or a command as <c>ca_file</c> or <c>ca_path</c>.
/// </summary>
public static class CAFiles
{
    // A directory with all public CAs has about 300 files.
    private const int FilesMax = 2_000;

    /// <summary>
    /// Lists a directory's files recursively, sorted by path. If the path is a file, returns only that file.
    /// </summary>
    /// <remarks>
    /// Includes symbolic links to files, but does not follow links to directories. A mounted Kubernetes secret has
    /// both.
    /// </remarks>
    /// <exception cref="IOException">The directory cannot be read, or has more than 2,000 files.</exception>
    /// <exception cref="UnauthorizedAccessException">The directory may not be read.</exception>
    public static IReadOnlyList<string> Under(string path)
    {
        path = HostPath.ResolveParents(path);
        if (File.Exists(path))
        {
            return [path];
        }

        var options = new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = 0,
            IgnoreInaccessible = false,
        };
        var all = new FileSystemEnumerable<string>(path, static (ref entry) => entry.ToSpecifiedFullPath(), options)
        {
            ShouldIncludePredicate = static (ref entry) => !entry.IsDirectory,
            ShouldRecursePredicate = static (ref entry) => !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
        };
        string[] files = [.. all.Take(FilesMax + 1).Order(StringComparer.Ordinal)];
        return files.Length <= FilesMax ? files : throw new IOException($"more than {FilesMax} files");
    }

    /// <summary>Trusts the certificates in all these files.</summary>
    /// <param name="paths">The files.</param>
    /// <param name="textOf">Reads a file. Its exceptions are not caught.</param>
    /// <param name="skipped">
    /// Called with file and reason for each certificate that is damaged. As in Go, the others are used.
    /// </param>
    /// <exception cref="CryptographicException">
    /// There is no file, or one has no certificate that can be used.
    /// </exception>
    public static CertificateTrust LoadTrust(
        IReadOnlyList<string> paths,
        Func<string, string> textOf,
        Action<string>? skipped
    )
    {
        CertificateTrust LoadFileTrust(string path) =>
            CertificateTrust.FromPem(textOf(path), reason => skipped?.Invoke($"{path}: {reason}"))
            ?? throw new CryptographicException($"no certificate in PEM form in {path}");

        return paths.Count > 0
            ? CertificateTrust.Union([.. paths.Select(LoadFileTrust)])
            : throw new CryptographicException("the directory is empty");
    }
}
