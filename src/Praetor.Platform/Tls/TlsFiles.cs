using System.Security.Cryptography;
using System.Text;
using Praetor.Certificates.Pem;
using Praetor.Files;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Tls;

/// <summary>
/// The contents of all TLS files in a configuration. They are read together, so that a certificate and its key are from
/// the same moment. Comparing two readings detects changes, including a switched symbolic link as in Kubernetes
/// secrets.
/// </summary>
internal sealed class TlsFiles
{
    // A bundle of all public CAs has 200 KiB.
    private const long SizeMax = 4 * 1024 * 1024;

    private readonly SortedDictionary<string, string> _texts = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _errors = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, IReadOnlyList<string>> _directories = new(StringComparer.Ordinal);

    private TlsFiles() { }

    /// <summary>Equal for two readings if nothing has changed between them.</summary>
    public string Fingerprint { get; private set; } = "";

    /// <summary>Reads the files. A read error is reported only when that file is requested.</summary>
    public static TlsFiles Read(TlsSettings settings)
    {
        var files = new TlsFiles();
        foreach (var protocol in new[] { settings.Rpc, settings.Https, settings.Grpc })
        {
            files.ReadFile(protocol.CertificateFile);
            files.ReadFile(protocol.KeyFile);
            files.ReadFile(protocol.CAFile);
            files.ReadDirectory(protocol.CADirectory);
        }

        files.Fingerprint = files.ComputeFingerprint();
        return files;
    }

    /// <summary>The text of a file.</summary>
    /// <exception cref="TlsFileException">It could not be read.</exception>
    public string GetText(string path) =>
        _texts.TryGetValue(path, out var text) ? text : throw new TlsFileException(_errors[path]);

    /// <summary>Lists the files in a directory and its subdirectories, sorted by path.</summary>
    /// <exception cref="TlsFileException">It could not be read.</exception>
    public IReadOnlyList<string> ListFiles(string directory) =>
        _directories.TryGetValue(directory, out var files) ? files : throw new TlsFileException(_errors[directory]);

    private void ReadFile(string path)
    {
        if (path.Length == 0 || _texts.ContainsKey(path))
        {
            return;
        }

        try
        {
            if (new FileInfo(HostPath.ResolveParents(path)).Length > SizeMax)
            {
                _errors[path] = $"{path} is larger than {SizeMax} bytes";
                return;
            }

            _texts[path] = HostFile.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _errors[path] = $"open {path}: {DescribeReason(failure)}";
        }
    }

    private void ReadDirectory(string path)
    {
        if (path.Length == 0 || _directories.ContainsKey(path))
        {
            return;
        }

        try
        {
            var files = CAFiles.Under(path);
            _directories[path] = files;
            foreach (var file in files)
            {
                ReadFile(file);
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _errors[path] = $"open {path}: {DescribeReason(failure)}";
        }
    }

    private string ComputeFingerprint()
    {
        if (_texts.Count + _errors.Count == 0)
        {
            return "";
        }

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var (path, content) in _texts.Concat(_errors))
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"{path}\0{content}\0"));
        }

        return Convert.ToHexString(hash.GetHashAndReset());
    }

    private static string DescribeReason(Exception failure) =>
        failure switch
        {
            FileNotFoundException or DirectoryNotFoundException => "no such file or directory",
            UnauthorizedAccessException => "permission denied",
            _ => failure.Message,
        };
}
