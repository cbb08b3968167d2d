using System.Xml;

namespace Praetor.Foundation.Aws;

/// <summary>An XML element in a response from the AWS services STS or IAM.</summary>
public sealed class AwsResponse
{
    private readonly string _name;
    private readonly List<AwsResponse> _children = [];
    private string _text = "";

    private AwsResponse(string name) => _name = name;

    public IReadOnlyList<AwsResponse> Children => _children;

    /// <summary>
    /// Parses a body into a document whose only child is the root element. Returns null if the body is not XML or has a
    /// DTD.
    /// </summary>
    public static AwsResponse? Read(byte[] body)
    {
        var open = new Stack<AwsResponse>([new AwsResponse("")]);
        try
        {
            using var xml = XmlReader.Create(new StringReader(System.Text.Encoding.UTF8.GetString(body)));
            while (xml.Read())
            {
                if (xml.NodeType == XmlNodeType.Element && !xml.IsEmptyElement)
                {
                    open.Push(new AwsResponse(xml.LocalName));
                }
                else if (xml.NodeType == XmlNodeType.Text)
                {
                    open.Peek()._text += xml.Value;
                }
                else if (xml.NodeType == XmlNodeType.EndElement)
                {
                    var closed = open.Pop();
                    open.Peek()._children.Add(closed);
                }
            }

            return open.Pop();
        }
        catch (XmlException)
        {
            // The parser's message may quote the body, which callers must not pass on.
            return null;
        }
    }

    /// <summary>Returns the action's result element, or null if this is the response to another action.</summary>
    public AwsResponse? FindResult(string action) => Child($"{action}Response")?.Child($"{action}Result");

    public AwsResponse? Child(string name) => _children.Find(child => child._name == name);

    /// <summary>The text of a child; empty if there is none.</summary>
    public string Text(string name) => Child(name)?._text ?? "";
}
