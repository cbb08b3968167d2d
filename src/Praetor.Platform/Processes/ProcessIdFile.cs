using System.Globalization;
using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Platform.Processes;

/// <summary>The PID file through which scripts find the process. Disposing it deletes the file.</summary>
public sealed class ProcessIdFile : IDisposable
{
    private readonly string _path;

    /// <summary>Writes the file, overwriting any that a killed process has left behind.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    public ProcessIdFile(string path)
    {
        try
        {
            _path = HostPath.ResolveParents(path);
            using var file = new StreamWriter(_path, FileModes.ForWriting(FileMode.Create, FileModes.Public));
            file.Write(Environment.ProcessId.ToString(CultureInfo.InvariantCulture));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"Could not open pid file: {failure.Message}", failure);
        }
    }

    public void Dispose()
    {
        try
        {
            File.Delete(_path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The next start overwrites the file.
        }
    }
}
