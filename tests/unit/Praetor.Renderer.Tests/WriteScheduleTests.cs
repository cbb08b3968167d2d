using Praetor.Renderer.Passes;
using Praetor.Renderer.Settings;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class WriteScheduleTests
{
    private readonly TemplateSettings _slow = ParseTemplate("wait = \"2s:5s\"");
    private readonly TemplateSettings _prompt = ParseTemplate("");
    private readonly WriteSchedule _schedule;

    public WriteScheduleTests() => _schedule = new WriteSchedule([_slow, _prompt]);

    [Fact]
    public void Nothing_waits_until_every_template_has_been_rendered()
    {
        _schedule.Confirm([_slow]);

        _schedule.Offer(_slow, "a", At(1));

        Assert.Equal(["a"], Take(1));
    }

    [Fact]
    public void Each_new_output_restarts_the_minimum_wait_and_only_the_last_output_is_written()
    {
        _schedule.Confirm([_slow, _prompt]);

        _schedule.Offer(_slow, "a", At(10));
        _schedule.Offer(_slow, "b", At(11));
        _schedule.Offer(_prompt, "c", At(11));

        Assert.Equal(["c"], Take(12));
        Assert.Equal(At(13), _schedule.NextDue);
        Assert.Equal(["b"], Take(13));
        Assert.Null(_schedule.NextDue);
    }

    [Fact]
    public void Incomplete_output_discards_the_pending_output_but_keeps_the_maximum_wait()
    {
        _schedule.Confirm([_slow, _prompt]);

        _schedule.Offer(_slow, "a", At(10));
        _schedule.Offer(_slow, text: null, At(11));

        Assert.Null(_schedule.NextDue);
        Assert.Empty(Take(14));
        _schedule.Offer(_slow, "b", At(14));
        Assert.Equal(At(15), _schedule.NextDue);
    }

    [Fact]
    public void Failed_write_is_retried_with_a_growing_delay()
    {
        _schedule.Offer(_prompt, "a", At(10));

        _schedule.Retry(_schedule.TakeDue(At(10)), At(10));
        Assert.Equal(At(11), _schedule.NextDue);
        _schedule.Retry(_schedule.TakeDue(At(11)), At(11));
        Assert.Equal(At(13), _schedule.NextDue);

        _schedule.Confirm([_prompt]);
        _schedule.Retry(_schedule.TakeDue(At(13)), At(13));
        Assert.Equal(["a"], Take(14));
    }

    private static TimeSpan At(int seconds) => TimeSpan.FromSeconds(seconds);

    private static TemplateSettings ParseTemplate(string setting)
    {
        var values = SettingFile.Read($"template {{ contents = \"x\" {setting} }}");
        return new TemplateSettings(values.Templates[0], values);
    }

    private IEnumerable<string> Take(int seconds) => _schedule.TakeDue(At(seconds)).Select(it => it.Text);
}
