// A client from NSwag needs these settings if it uses System.Text.Json, and none with Newtonsoft.Json.
#if SystemTextJson
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Generated;

partial class Client {
    static partial void UpdateJsonSerializerSettings(JsonSerializerOptions settings) {
        settings.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;  // null would empty a column
        settings.Converters.Add(new JsonStringEnumConverter());  // NSwag omits it for the items of lists
    }
}
#endif
