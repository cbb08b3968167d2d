using System.Globalization;

namespace Praetor.Platform.Processes;

/// <summary>
/// The file in which an operator's scripts find the agent's process. It exists until the agent has ended.
/// </summary>
public sealed class ProcessIdFile : IDisposable
{
    private readonly string _path;

    /// <summary>Writes the file, also over one that a killed agent left behind.</summary>
    /// <exception cref="IOException">It cannot be written.</exception>
    public ProcessIdFile(string path)
    {
        _path = path;
        try
        {
            File.WriteAllText(path, Environment.ProcessId.ToString(CultureInfo.InvariantCulture));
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
            // The next start writes it anew.
        }
    }
}
