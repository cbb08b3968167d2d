using System.Text.Json;
using System.Text.Json.Serialization;

namespace Praetor.Extensions.Configuration;

/// <summary>
/// The settings as one JSON object in a file, which is replaced atomically and may be shared by several instances.
/// </summary>
internal static partial class LastGoodCopy
{
    public static Dictionary<string, string?> Read(string path) =>
        !OperatingSystem.IsWindows() && File.GetUnixFileMode(path).HasFlag(UnixFileMode.OtherWrite)
            ? throw new IOException($"Anyone may write {path}, so it is not used.")
            : new(
                JsonSerializer.Deserialize(File.ReadAllBytes(path), Json.Default.DictionaryStringString)!,
                StringComparer.OrdinalIgnoreCase
            ); // Null throws, as any other damage does.

    public static void Write(string path, Dictionary<string, string?> settings)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        new FileInfo(path).Directory?.Create();
        var temporary = $"{path}.{Path.GetRandomFileName()}";
        try
        {
            using (var file = new FileStream(temporary, options))
            {
                JsonSerializer.Serialize(file, settings, settings.GetType(), Json.Default);
                file.Flush(flushToDisk: true);
            }

            File.Move(temporary, path, overwrite: true);
        }
        catch (IOException failure)
        {
            // With the random name in its text, each repetition of the failure would be reported as a new one.
            throw new IOException(failure.Message.Replace(temporary, path, StringComparison.Ordinal), failure);
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    [JsonSerializable(typeof(Dictionary<string, string?>))]
    private sealed partial class Json : JsonSerializerContext;
}
