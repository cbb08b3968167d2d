using Praetor.Renderer.Settings;
using Praetor.Renderer.Writing;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class DestinationFileTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>Bug: the backup was replaced before the validation.</summary>
    [Fact]
    public void Rejected_file_does_not_change_the_backup()
    {
        var path = Path.Combine(_directory, "f");
        var file = CreateFile(path);
        File.WriteAllText(path, "first");

        file.Replace("second"u8.ToArray());
        file.Keep();
        file.Replace("rejected"u8.ToArray());
        file.PutBack();

        Assert.Equal(("second", "first"), (File.ReadAllText(path), File.ReadAllText($"{path}.bak")));
    }

    [Fact]
    public void Destination_that_ends_with_a_slash_is_rejected()
    {
        var file = CreateFile($"{_directory}/missing/");

        var rejected = Assert.Throws<RendererException>(() => file.Replace([]));

        Assert.EndsWith("ends with a slash", rejected.Message, StringComparison.Ordinal);
    }

    private static DestinationFile CreateFile(string path)
    {
        var values = SettingFile.Read("""template { contents = "x" backup = true validate_command = "true" }""");
        values.Templates[0].Set("destination", path);
        return new DestinationFile(new TemplateSettings(values.Templates[0], values));
    }
}
