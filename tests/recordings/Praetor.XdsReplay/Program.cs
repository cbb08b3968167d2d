using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.XdsReplay;

// Plays recordings of Consul's xDS against an executable; tests/recordings/xds/README.md says how.
var options = args.Chunk(2).ToLookup(static pair => pair[0], static pair => pair[^1]);
if (
    !options.Contains("--binary")
    || args.Length % 2 != 0
    || options.Any(static it => it.Key is not ("--binary" or "--recordings" or "--differences" or "--only" or "--jobs"))
)
{
    Console.Error.WriteLine(
        "usage: Praetor.XdsReplay --binary FILE [--recordings DIRECTORY]... [--differences FILE] [--only PATTERN,...] [--jobs N]"
    );
    return 2;
}

var differences = new Differences(options["--differences"].LastOrDefault("tests/recordings/xds/differences.tsv"));
var only = options["--only"].SelectMany(static it => it.Split(',')).Select(Differences.ToPattern).ToList();
await using var agents = new AgentPool(Path.GetFullPath(options["--binary"].Last()));
var cases = new List<(string Name, Func<Task> Play)>();
foreach (
    var file in options["--recordings"]
        .DefaultIfEmpty("tests/recordings/xds/recordings")
        .SelectMany(static it => Directory.GetFiles(it, "*.json"))
        .Order(StringComparer.Ordinal)
)
{
    var (name, content) = (Path.GetFileNameWithoutExtension(file), JsonNode.Parse(await File.ReadAllTextAsync(file)));
    if (content is JsonArray list)
    {
        foreach (var exchange in list.OfType<JsonObject>().Where(static it => it.ContainsKey("events")))
        {
            var title = $"protocol/{exchange["name"]}";
            var events = exchange["events"]!.AsArray();
            var omitted = events.Where((_, at) => differences.Covers(title, $"event {at}")).ToList();
            omitted.ForEach(it => events.Remove(it));
            cases.Add((title, () => new ProtocolCase(exchange, agents).PlayAsync()));
        }
    }
    else if (content is JsonObject scenario && scenario.ContainsKey("responses"))
    {
        cases.Add((name, () => new Scenario(name, scenario, differences, agents).PlayAsync()));
    }
}

cases.RemoveAll(it => only.Count > 0 && !only.Exists(pattern => pattern.IsMatch(it.Name)));
var leftOut = cases.RemoveAll(it => differences.Covers(it.Name, "not played"));
var failed = 0;
var jobs = int.Parse(options["--jobs"].LastOrDefault("4"), CultureInfo.InvariantCulture);
await Parallel.ForEachAsync(
    cases,
    new ParallelOptions { MaxDegreeOfParallelism = jobs },
    async (it, _) =>
    {
        try
        {
            await it.Play();
        }
        catch (Exception failure)
        {
            // The boundary of a case: the others are played.
            Interlocked.Increment(ref failed);
            Console.WriteLine($"not ok {it.Name}: {(failure is ReplayException ? failure.Message : failure)}");
        }
    }
);
Console.WriteLine($"xds: {cases.Count - failed} ok, {failed} not ok, {leftOut} listed as not played");
return failed == 0 && cases.Count > 0 ? 0 : 1;
