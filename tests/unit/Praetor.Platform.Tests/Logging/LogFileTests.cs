using Praetor.Platform.Logging;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Platform.Tests.Logging;

public sealed class LogFileTests : IDisposable
{
    // With a timestamp, this name is too long for a file. Unlike a missing permission, that also stops root.
    private static readonly string Unrotatable = new('a', 250);

    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-").FullName;
    private readonly ManualClock _clock = new();

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void Rotation_renames_the_target_of_a_symbolic_link()
    {
        var disk = Directory.CreateDirectory(GetPath("disk"));
        File.CreateSymbolicLink(GetPath("consul.log"), GetPath("disk/real.log"));
        using var file = Open("", sizeMax: 1, kept: 1);
        file.Write("1");
        file.Write("2");
        file.Write("3");

        Assert.Equal("3", Content("disk/real.log"));
        Assert.Equal("2", File.ReadAllText(Assert.Single(disk.GetFiles("real-*.log")).FullName));
    }

    [Theory]
    [InlineData("", "consul.log")]
    [InlineData("agent", "agent")]
    [InlineData("agent.txt", "agent.txt")]
    public void The_file_is_named_as_by_Consul(string name, string expected)
    {
        using var file = Open(name);
        file.Write("a\n");

        Assert.Equal([expected], Names());
    }

    [Fact]
    public void Only_rotated_files_get_an_extension_if_the_name_has_none()
    {
        using var file = Open("agent", sizeMax: 1, kept: 1);
        file.Write("a\n");
        file.Write("b\n");
        file.Write("c\n");

        Assert.Equal("c\n", Content("agent"));
        Assert.Matches(@"^agent-\d{19}\.log$", Assert.Single(Names(), static name => name != "agent"));
    }

    [Fact]
    public void Existing_log_file_is_appended_to()
    {
        Open("").Dispose();
        File.WriteAllText(GetPath("consul.log"), "before\n");
        using var file = Open("");
        file.Write("after\n");

        Assert.Equal("before\nafter\n", Content("consul.log"));
    }

    [Fact]
    public void Log_file_is_rotated_at_its_size_limit()
    {
        using var file = Open("", sizeMax: 4);
        foreach (var text in (string[])["1234", "5", "678", "9"])
        {
            file.Write(text);
        }

        Assert.Equal("9", Content("consul.log"));
        Assert.Equal(["1234", "5678"], OldContents());
    }

    [Fact]
    public void Log_file_is_rotated_at_its_age_limit()
    {
        using var file = Open("");
        file.Write("a");
        _clock.Advance(TimeSpan.FromHours(23));
        file.Write("b");
        _clock.Advance(TimeSpan.FromHours(1));
        file.Write("c");

        Assert.Equal("c", Content("consul.log"));
        Assert.Equal(["ab"], OldContents());
    }

    [Theory]
    [InlineData(0, new[] { "1", "2", "3" })]
    [InlineData(2, new[] { "2", "3" })]
    [InlineData(-1, new string[0])]
    public void Number_of_rotated_files_is_limited(int kept, string[] expected)
    {
        File.WriteAllText(GetPath("consul-other.log"), "not ours");
        using var file = Open("", sizeMax: 1, kept);
        foreach (var text in (string[])["1", "2", "3", "4"])
        {
            file.Write(text);
        }

        Assert.Equal(expected, OldContents());
        Assert.True(File.Exists(GetPath("consul-other.log")));
    }

    [Theory]
    [InlineData("consul-2.log")]
    [InlineData("consul-20261224.log")]
    [InlineData("consul-2-1693400777323096000.log")]
    public void A_file_with_another_number_in_its_name_is_not_deleted(string other)
    {
        File.WriteAllText(GetPath(other), "not ours");
        using var file = Open("", sizeMax: 1, kept: -1);
        file.Write("1");
        file.Write("2");

        Assert.Equal([other, "consul.log"], Names().Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_newest_file_is_kept_after_the_clock_was_set_back()
    {
        File.WriteAllText(GetPath("consul-4000000000000000000.log"), "0");
        using var file = Open("", sizeMax: 1, kept: 1);
        file.Write("1");
        file.Write("2");

        Assert.Equal(["1"], OldContents());
    }

    [Fact]
    public void Restart_does_not_reset_the_age_of_a_log_file()
    {
        File.WriteAllText(GetPath("consul.log"), "old");
        File.SetLastWriteTimeUtc(GetPath("consul.log"), _clock.GetUtcNow().UtcDateTime);
        _clock.Advance(TimeSpan.FromDays(9));
        using var file = Open("");
        file.Write("a");
        file.Write("b");

        Assert.Equal("ab", Content("consul.log"));
    }

    /// <summary>Bug: an agent that restarted daily never rotated its file, whose age counted from the last write.</summary>
    [Fact]
    public void Age_of_a_log_file_counts_from_its_creation()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux reports the creation time.");
        File.WriteAllText(GetPath("consul.log"), "old\n");
        var created = File.GetLastWriteTimeUtc(GetPath("consul.log"));
        File.SetLastWriteTimeUtc(GetPath("consul.log"), created.AddHours(23));
        _clock.Advance(created.AddHours(23) - _clock.GetUtcNow().UtcDateTime);
        using var file = Open("");
        file.Write("a");
        _clock.Advance(TimeSpan.FromHours(2));
        file.Write("b");

        Assert.Equal("b", Content("consul.log"));
        Assert.Equal(["old\na"], OldContents());
    }

    /// <summary>Bug: no further entry reached a file whose rotation failed.</summary>
    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void File_that_cannot_be_rotated_is_continued_with_one_warning(long sizeMax, int kept)
    {
        using var file = Open(Unrotatable, sizeMax, kept);
        Assert.Null(file.Write("a"));
        _clock.Advance(TimeSpan.FromDays(1));

        Assert.StartsWith("Cannot rotate ", file.Write("b"), StringComparison.Ordinal);
        Assert.Null(file.Write("c"));
        Assert.Equal("abc", Content(Unrotatable));
    }

    [Theory]
    [InlineData(-1, "12")]
    [InlineData(2, "123456")]
    public void File_that_cannot_be_rotated_takes_only_the_space_of_all_files(int kept, string expected)
    {
        using var file = Open(Unrotatable, sizeMax: 2, kept);
        foreach (var digit in expected)
        {
            file.Write($"{digit}");
        }

        Assert.ThrowsAny<IOException>(() => file.Write("x"));
        Assert.Equal(expected, Content(Unrotatable));
    }

    [Fact]
    public void Logging_starts_on_a_new_line_after_a_truncated_line()
    {
        File.WriteAllText(GetPath("consul.log"), "cu");
        using var file = Open("");
        file.Write("a\n");
        file.Write("b\n");

        Assert.Equal("cu\na\nb\n", Content("consul.log"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_file_that_another_program_renamed_is_not_continued(bool createsNext)
    {
        using var file = Open("");
        file.Write("a");
        File.Move(GetPath("consul.log"), GetPath("consul.log.1"));
        if (createsNext)
        {
            File.WriteAllText(GetPath("consul.log"), "");
        }

        file.Write("b");

        Assert.Equal(("a", "b"), (Content("consul.log.1"), Content("consul.log")));
    }

    /// <summary>logrotate with copytruncate: an offset of our own would leave a gap of zero bytes.</summary>
    [Fact]
    public void A_file_that_another_program_truncated_is_written_from_its_start()
    {
        using var file = Open("");
        file.Write("long line\n");
        using (var other = new FileStream(GetPath("consul.log"), FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
        {
            other.SetLength(0);
        }

        file.Write("next\n");

        Assert.Equal("next\n", Content("consul.log"));
    }

    [Fact]
    public void A_directory_that_does_not_exist_is_rejected_with_its_name()
    {
        var rejected = Assert.Throws<IOException>(() => Open("missing/agent.log"));

        Assert.Contains("log_file: ", rejected.Message, StringComparison.Ordinal);
        Assert.Contains("missing/agent.log", rejected.Message, StringComparison.Ordinal);
    }

    private LogFile Open(string name, long sizeMax = 0, int kept = 0) =>
        new(
            new LogFileSettings
            {
                Path = Path.Combine(_directory, name) + (name.Length == 0 ? "/" : ""),
                SizeMax = sizeMax,
                OldFilesMax = kept,
            },
            _clock
        );

    private string GetPath(string name) => Path.Combine(_directory, name);

    private string Content(string name) => File.ReadAllText(GetPath(name));

    private IEnumerable<string> Names() => new DirectoryInfo(_directory).GetFiles().Select(static file => file.Name);

    /// <summary>What the replaced files hold, the oldest first.</summary>
    private string[] OldContents() =>
        [
            .. Names()
                .Where(static name =>
                    char.IsDigit(name["consul-".Length]) && name.StartsWith("consul-", StringComparison.Ordinal)
                )
                .Order(StringComparer.Ordinal)
                .Select(Content),
        ];
}
