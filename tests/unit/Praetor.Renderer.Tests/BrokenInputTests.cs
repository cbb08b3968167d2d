using Praetor.Renderer.Consul;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Settings;
using Praetor.Renderer.Sharing;
using Praetor.RestClient;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class BrokenInputTests
{
    [Fact]
    [FuzzTarget(typeof(SettingFile))]
    [FuzzTarget(typeof(Setting))]
    [FuzzTarget(typeof(WaitRange))]
    public void Damaged_settings_of_templates_are_rejected() =>
        DecoderFuzz.Run<FormatException>(
            [
                """kill_signal="SIGTERM" wait{min="1s" max="2s"} template{perms="0640" uid=1 command=["a"] wait="1s:2m"}"""u8.ToArray(),
                """{"max_stale":5,"consul":{"retry":{"attempts":3}},"template":[{"backup":true}]}"""u8.ToArray(),
            ],
            static bytes => SettingFile.Read(System.Text.Encoding.UTF8.GetString(bytes))
        );

    [Fact]
    [FuzzTarget(typeof(Query))]
    [FuzzTarget(typeof(JsonRecords))]
    public void Damaged_response_fails_its_query()
    {
        var queries = new TemplateQueries(new QueryTable());
        Template
            .Parse("""{{ service "a|any" }}""", HealthFunctions.AddTo(new FunctionSet(), queries))
            .Execute(null, CancellationToken.None);
        var query = Assert.Single(queries.Used).Query;

        DecoderFuzz.Run<ApiException>(
            [
                """[{"Node":{"Node":"n","Meta":{"a":"b"}},"Service":{"Tags":["t"],"Port":1},"Checks":[{"Status":"warning","CreateIndex":2,"Definition":{"Timeout":"1s"}}]}]"""u8.ToArray(),
            ],
            bytes => query.Decode(bytes)
        );
    }

    [Fact]
    [FuzzTarget(typeof(SharedResponses))]
    public void Decoding_damaged_shared_responses_throws_no_exception()
    {
        var query = new FileQuery("a", sandbox: "");

        DecoderFuzz.Run(
            [SharedResponses.Encode([(query.Name, [1, 2, 3])])],
            bytes => SharedResponses.Decode(bytes)?.TryGet(query, out _) == true
        );
    }
}
