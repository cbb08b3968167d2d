using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Field;

/// <summary>
/// Goal: what users of Consul reported as broken works here.
/// Method: the cases of tests/end-to-end/field, each with the addresses of its reports, run against the binary.
/// </summary>
public sealed class FieldTests
{
    [Fact]
    public async Task Public_reports_about_Consul_do_not_apply()
    {
        await using var cases = Program.Start(
            "python3",
            [Path.Combine(Repository.Root, "tests/end-to-end/field/run"), Repository.Binary]
        );
        await cases.ExitedAsync(TimeSpan.FromMinutes(20));

        Assert.True(cases.ExitCode == 0, cases.Output + cases.Errors);
    }
}
