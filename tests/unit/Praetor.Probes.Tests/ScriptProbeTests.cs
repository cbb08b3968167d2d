using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Probes.Tests;

public sealed class ScriptProbeTests
{
    private readonly ScriptProbe _probe = new(TimeProvider.System);

    [Theory]
    [InlineData("echo good", HealthStatus.Passing, "good\n")]
    [InlineData("echo careful; exit 1", HealthStatus.Warning, "careful\n")]
    [InlineData("echo bad >&2; exit 2", HealthStatus.Critical, "bad\n")]
    [InlineData("kill -9 $$", HealthStatus.Critical, "")]
    [InlineData("cat", HealthStatus.Passing, "")]
    public async Task The_exit_code_decides_and_both_outputs_are_kept(string script, string status, string output) =>
        Assert.Equal((status, output), await Probing.RunAsync(_probe, Shell(script)));

    [Fact]
    public async Task Long_output_is_cut_to_its_end_with_a_note() =>
        Assert.Equal(
            (HealthStatus.Passing, "Captured 4 of 10 bytes\n...\nefgh"),
            await Probing.RunAsync(_probe, Shell("printf 'xxabcdefgh'"), outputMax: 4)
        );

    [Theory]
    [InlineData("/nonexistent/prog", "fork/exec /nonexistent/prog: no such file or directory")]
    [InlineData("", "exec: no command")]
    [InlineData("nosuchprogram", "exec: \"nosuchprogram\": executable file not found in $PATH")]
    public async Task A_program_that_is_not_there_is_critical(string program, string output) =>
        Assert.Equal(
            (HealthStatus.Critical, output),
            await Probing.RunAsync(_probe, new CheckType { ScriptArgs = [program] })
        );

    [Fact]
    public async Task Script_that_times_out_is_critical_and_the_output_names_the_timeout() =>
        Assert.Equal(
            (HealthStatus.Critical, "Timed out (300ms) running check"),
            await Probing.RunAsync(_probe, Shell("sleep 1000") with { Timeout = GoDuration.FromMilliseconds(300) })
        );

    /// <summary>Bug in the second case: a process whose parent had ended stayed, one more at each run.</summary>
    [Theory]
    [InlineData("sleep 1000 & echo $! > $f; wait")]
    [InlineData("(sleep 1000 & echo $! > $f.new); mv $f.new $f")]
    [InlineData("(setsid sh -c 'echo $$ > $0; exec sleep 1000' $f &)")]
    public async Task Cancelled_script_is_killed_with_all_its_child_processes(string script)
    {
        var file = Path.GetTempFileName();
        try
        {
            using var given = new CancellationTokenSource();
            var probe = _probe.ProbeAsync(new ProbeRequest(Shell($"f={file}; {script}"), 4096), given.Token).AsTask();
            var child = await UntilAsync(() => File.ReadAllText(file).Trim(), static text => text.Length > 0);
            given.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => probe);
            await UntilAsync(() => ReadState(child), static state => state is "gone" or "Z");
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public async Task A_timeout_may_be_longer_than_timers_allow() =>
        Assert.Equal(
            (HealthStatus.Passing, ""),
            await Probing.RunAsync(_probe, Shell("true") with { Timeout = GoDuration.From(TimeSpan.FromDays(400)) })
        );

    /// <summary>Bug: they stayed open until the next garbage collection.</summary>
    [Fact]
    public async Task The_pipes_of_a_command_are_closed_after_its_run()
    {
        var (_, pipe) = await Probing.RunAsync(_probe, Shell("readlink -n /proc/self/fd/1"));

        Assert.StartsWith("pipe:", pipe, StringComparison.Ordinal);
        Assert.DoesNotContain(
            pipe,
            Directory.GetFiles("/proc/self/fd").Select(static it => new FileInfo(it).LinkTarget)
        );
    }

    private static string ReadState(string id)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/stat").Split(')')[^1].Split(' ')[1];
        }
        catch (IOException)
        {
            return "gone";
        }
    }

    private static async Task<string> UntilAsync(Func<string> level, Func<string, bool> isReached)
    {
        for (var i = 0; i < 3_000; i++)
        {
            if (level() is var now && isReached(now))
            {
                return now;
            }

            await Task.Delay(10);
        }

        throw new TimeoutException($"After half a minute it is still '{level()}'.");
    }

    private static CheckType Shell(string script) => new() { ScriptArgs = ["/bin/sh", "-c", script] };
}
