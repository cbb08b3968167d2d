using Praetor.Files;
using Praetor.Foundation.Files;

namespace Praetor.RestClient;

/// <summary>
/// Describes why a file could not be read. It uses Go's error texts, so that scripts and people see the same messages
/// as from Consul.
/// </summary>
public static class FileFailure
{
    /// <summary><c>open PATH: no such file or directory</c> and the like.</summary>
    public static string Opening(string path, Exception failure) =>
        failure switch
        {
            UserInputException => failure.Message,
            FileNotFoundException or DirectoryNotFoundException => $"open {path}: no such file or directory",
            // .NET throws the same exception for a directory and for a missing permission.
            UnauthorizedAccessException when Directory.Exists(HostPath.ResolveIfPossible(path)) =>
                $"read {path}: is a directory",
            UnauthorizedAccessException => $"open {path}: permission denied",
            _ => $"open {path}: {failure.Message}",
        };
}
