using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Registrator.Containers;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Registrator;

/// <summary>The value of <c>-tags</c>: a Go template that receives the result of inspecting a container.</summary>
internal sealed class TagTemplate
{
    // A normal template fetches only a few URLs. The limit stops a loop that keeps generating new URLs.
    private const int UrlsMax = 16;

    private static readonly GoType StringMap = GoType.CreateMap(GoType.String, GoType.String);

    private readonly string _text;

    /// <exception cref="TemplateException">The text is not a valid template.</exception>
    public TagTemplate(string text)
    {
        _text = text;
        _ = Parse(new WebResponses());
    }

    /// <summary>Renders the template, and returns the comma-separated tags.</summary>
    /// <exception cref="TemplateException">An action has failed.</exception>
    /// <exception cref="IOException">An <c>httpGet</c> request got no response, or an error status.</exception>
    public async Task<string> ExecuteAsync(EngineJson inspection, IWebClient web, CancellationToken cancellationToken)
    {
        var members = inspection.Members.Append(("ID", inspection["Id"]));
        var dot = new GoMap(GoType.AnyMap, members.Select(static it => ((object)it.Item1, ToTemplateValue(it.Item2))));
        var responses = new WebResponses();
        var template = Parse(responses);
        while (true)
        {
            responses.Missing = null;
            try
            {
                return template.Execute(dot, cancellationToken);
            }
            catch (TemplateException) when (responses.Missing is { } url && responses.ByUrl.Count < UrlsMax)
            {
                var response = await web.SendAsync(new WebCall(new Uri(url)), cancellationToken);
                responses.ByUrl[url] = response.IsSuccess
                    ? GoString.FromBytes(response.Body)
                    : throw new IOException($"httpGet: the response has the status {response.Status}");
            }
        }
    }

    private static object? ToTemplateValue(EngineJson json) =>
        json.Value switch
        {
            IReadOnlyDictionary<string, object?> members => new GoMap(
                members.Values.All(static it => it is string) ? StringMap : GoType.AnyMap,
                json.Members.Select(static it => ((object)it.Name, ToTemplateValue(it.Value)))
            ),
            IReadOnlyList<object?> items => new GoList(
                items.All(static it => it is string) ? GoType.StringList : GoType.AnyList,
                [.. json.Items.Select(ToTemplateValue)]
            ),
            double number when double.IsInteger(number) => nint.CreateSaturating(number),
            var scalar => scalar,
        };

    private Template Parse(WebResponses responses) =>
        Template.Parse(_text, Functions(responses), new() { Name = "tags" });

    private static FunctionSet Functions(WebResponses responses) =>
        new FunctionSet()
            .Add(new("strSlice", [GoType.String, GoType.Int], static (_, all) => Slice(all)) { IsVariadic = true })
            .Add("sIndex", static (nint at, IReadOnlyList<string> items) => PickItem(items, at))
            .Add("mIndex", static (string key, object? map) => (map as GoMap)?.Entries.GetValueOrDefault(key) ?? "")
            .Add("splitIndex", static (nint at, string separator, string text) => PickItem(text.Split(separator), at))
            .Add("toUpper", static (string text) => text.ToUpperInvariant())
            .Add("toLower", static (string text) => text.ToLowerInvariant())
            .Add(new("replace", [GoType.Int, GoType.String, GoType.String, GoType.String], (_, all) => Replace(all)))
            .Add("join", static (string separator, IReadOnlyList<string> items) => string.Join(separator, items))
            .Add("split", static (string separator, string text) => GoValues.ToList(text.Split(separator)))
            .Add(
                "matchFirstElement",
                static (string pattern, IReadOnlyList<string> items) => Matching(pattern, items).FirstOrDefault("")
            )
            .Add(
                "matchAllElements",
                static (string pattern, IReadOnlyList<string> items) => GoValues.ToList(Matching(pattern, items))
            )
            .Add("httpGet", (string url) => responses.Fetch(url))
            .Add("jsonParse", static (string json, string path) => FindMember(json, path));

    // The execution has checked the types of the arguments, so none is null.
    private static string Slice(object?[] arguments)
    {
        var text = GoString.ToBytes((string)arguments[0]!);
        var bounds = arguments.Skip(1).Select(bound => (int)Math.Clamp((nint)bound!, 0, text.Length)).ToList();
        var (from, to) = (bounds.FirstOrDefault(), bounds.Count > 1 ? bounds[1] : text.Length);
        return GoString.FromBytes(text.AsSpan(from, Math.Max(0, to - from)));
    }

    private static string Replace(object?[] arguments)
    {
        var (count, texts) = ((nint)arguments[0]!, arguments.Skip(1).Cast<string>().ToList()); // Not null, as above.
        var partsMax = count is < 0 or >= int.MaxValue ? int.MaxValue : (int)count + 1;
        return string.Join(texts[1], texts[2].Split(texts[0], partsMax));
    }

    /// <summary>A negative index counts from the end. An index out of range selects the nearest item.</summary>
    private static string PickItem(IReadOnlyList<string> items, nint at) =>
        items.Count == 0 ? "" : items[(int)Math.Clamp(at < 0 ? items.Count + at : at, 0, items.Count - 1)];

    private static IEnumerable<string> Matching(string pattern, IReadOnlyList<string> items) =>
        GoPattern.TryRead(pattern, out var read, out var error)
            ? items.Where(item => read.IsMatch(item))
            : throw new TemplateException(error);

    private static object FindMember(string json, string path)
    {
        try
        {
            var root = EngineJson.Parse(GoString.ToBytes(json));
            return ToTemplateValue(path.Split("::").Aggregate(root, static (value, name) => value[name])) ?? "";
        }
        catch (JsonFormatException broken)
        {
            throw new TemplateException(broken.Message);
        }
    }

    /// <summary>
    /// Holds the responses for <c>httpGet</c>. A template function cannot wait, so <c>httpGet</c> aborts the execution
    /// if its URL has no response yet. The template is executed again after the URL has been fetched.
    /// </summary>
    private sealed class WebResponses
    {
        public Dictionary<string, string> ByUrl { get; } = [];

        public string? Missing { get; set; }

        public string Fetch(string url)
        {
            if (!Uri.TryCreate(url, UriKind.Absolute, out var parsed) || parsed.Scheme is not ("http" or "https"))
            {
                throw new TemplateException("the address is not an HTTP or HTTPS URL");
            }

            Missing = ByUrl.TryGetValue(url, out var response) ? null : url;
            return response ?? throw new TemplateException($"more than {UrlsMax} addresses");
        }
    }
}
