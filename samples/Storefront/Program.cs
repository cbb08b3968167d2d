var builder = WebApplication.CreateBuilder(args);
builder.AddPraetor("storefront");

var app = builder.Build();
app.MapGet("/", (HttpClient http) => http.GetStringAsync("http://orders/quote"));
app.Run();
